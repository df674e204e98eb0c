// The search form, and the request for one page of jobs.

import {ask} from "./ask.js";
import {byId, navigate} from "./route.js";

/** @typedef {Record<string, string | undefined>} Route */

// On a phone, the open form would push the jobs off the screen.
const searchFields = /** @type {HTMLDetailsElement} */ (byId("search-fields"));
const narrow = matchMedia("(max-width: 48rem)");
const foldSearch = () => { searchFields.open = !narrow.matches || !byId("clear").hidden; };
narrow.addEventListener("change", foldSearch);
foldSearch();

/**
 * @typedef {object} Page
 * @property {import("./job_parts.js").Job[]} jobs
 * @property {string} next
 * @property {boolean} timed_out
 * @property {number} scanned
 */

const pageSize = 50;
const conditions = ["id", "key", "error", "from", "until"];
const form = /** @type {HTMLFormElement} */ (byId("search"));

/** @param {string} name */
function field(name) {
  return /** @type {HTMLInputElement} */ (form.querySelector(`[name=${name}]`));
}

/**
 * A link has its times in UTC, and the form shows them in the browser's zone.
 * @param {string} utc
 */
function localTime(utc) {
  const time = new Date(utc);
  if (Number.isNaN(time.getTime()))
    return "";
  return new Date(time.getTime() - time.getTimezoneOffset() * 60e3).toISOString().slice(0, 16);
}

/** @param {HTMLInputElement} input */
function conditionIn({type, value}) {
  return type === "datetime-local" && value ? new Date(value).toISOString() : value.trim();
}

/**
 * The search conditions that a route has.
 * @param {Route} route
 */
export function conditionsOf(route) {
  return Object.fromEntries(
    conditions.filter((name) => route[name]).map((name) => [name, route[name]]));
}

/**
 * Fills in the form, and hides the fields that the table has no column for.
 * @param {Route} route
 * @param {import("./job_parts.js").Queue} queue
 */
export function showSearch(route, {features}) {
  /** @type {Record<string, boolean>} */
  const offered = {id: true, key: features.keys, error: features.errors,
                   from: features.times, until: features.times};
  for (const name of conditions) {
    const input = field(name);
    const value = route[name] ?? "";
    input.value = input.type === "datetime-local" ? localTime(value) : value;
    /** @type {HTMLElement} */ (input.parentElement).hidden = !offered[name];
  }
  byId("clear").hidden = Object.keys(conditionsOf(route)).length === 0;
  searchFields.open ||= !byId("clear").hidden;
}

/**
 * Reads a page. If the quick first request runs out of time, one longer request
 * continues it.
 * @param {Record<string, string | undefined>} query
 * @param {(page: Page) => boolean} showFirst returns false if no more is needed.
 * @returns {Promise<Page>}
 */
export async function readPage(query, showFirst) {
  /** @type {Page} */
  const first = await ask("jobs", {...query, limit: pageSize});
  if (!first.timed_out || !showFirst(first))
    return first;
  /** @type {Page} */
  const rest = await ask("jobs", {...query, cursor: first.next, deep: 1,
                                  limit: pageSize - first.jobs.length});
  return {...rest, jobs: [...first.jobs, ...rest.jobs], scanned: first.scanned + rest.scanned};
}

/**
 * Searches all states, because the user may not know where the job is.
 * @param {Route} values
 */
function search(values) {
  const before = location.hash;
  navigate({...values, state: "all", cursor: null});
  if (location.hash === before)
    byId("refresh").click();
}

form.addEventListener("submit", (event) => {
  event.preventDefault();
  search(Object.fromEntries(conditions.map((name) => [name, conditionIn(field(name))])));
});
byId("clear").addEventListener("click", () => {
  search(Object.fromEntries(conditions.map((name) => [name, ""])));
  field("id").focus();
});
