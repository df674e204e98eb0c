// The search form, and the request for one page of jobs.

import {ask} from "./ask.js";
import {byId, navigate, route} from "./route.js";
import {isoForm, lacksZone, localTime, withZone, zoneAt} from "./zones.js";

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
 * @property {string} unfinished_refusal why no action may change all unfinished matches, if so.
 */

const pageSize = 50;
const conditions = ["id", "key", "error", "from", "until"];
const form = /** @type {HTMLFormElement} */ (byId("search"));

/** @param {string} name */
function field(name) {
  return /** @type {HTMLInputElement} */ (form.querySelector(`[name=${name}]`));
}

/** @param {string} name */
const isTime = (name) => name === "from" || name === "until";

for (const label of form.querySelectorAll(".zone"))
  label.textContent = `(${zoneAt(Date.now())})`;

/**
 * A link has its times in UTC, and the form shows them in the browser's zone.
 * @param {string} text
 */
function timeInForm(text) {
  const time = text.endsWith(".000Z") ? Date.parse(text) : NaN;
  return Number.isNaN(time) ? withZone(text) : localTime(time);
}

/**
 * The server reads all times but local ones, and explains mistakes.
 * @param {HTMLInputElement} input
 */
function conditionIn({name, value}) {
  const text = value.trim();
  const time = isTime(name) && lacksZone(text) ? Date.parse(isoForm(text)) : NaN;
  // A browser may read February 30 as a day in March.
  const exists = !Number.isNaN(time) && new Date(text.slice(0, 10)).getUTCDate() === Number(text.slice(8, 10));
  return exists ? new Date(time).toISOString() : text;
}

/**
 * The search conditions that a route has.
 * @param {Route} values
 */
export function conditionsOf(values) {
  return Object.fromEntries(
    conditions.filter((name) => values[name]).map((name) => [name, values[name]]));
}

/**
 * Fills in the form, and hides the fields that the table has no column for.
 * @param {Route} values
 * @param {import("./job_parts.js").Queue} queue
 */
export function showSearch(values, {features}) {
  /** @type {Record<string, boolean>} */
  const offered = {id: true, key: features.keys, error: features.errors,
                   from: features.times, until: features.times};
  for (const name of conditions) {
    const input = field(name);
    const value = values[name] ?? "";
    input.value = isTime(name) ? timeInForm(value) : value;
    /** @type {HTMLElement} */ (input.parentElement).hidden = !offered[name];
  }
  byId("clear").hidden = Object.keys(conditionsOf(values)).length === 0;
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
 * Searches all states, because the user may not know where the job is. The tab
 * of failures keeps to its dead letters.
 * @param {Route} values
 */
function search(values) {
  const before = location.hash;
  navigate({...values, state: route().tab ? null : "all", cursor: null});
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
