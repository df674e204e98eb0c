// The total of a search, and the actions on all of its matches. An action
// changes the jobs that were counted, and none that came to match later.

import {changeJobs, jobActions} from "./actions.js";
import {ask} from "./ask.js";
import {countJobs, stateOf} from "./job_parts.js";
import {redraw} from "./redraw.js";
import {byId} from "./route.js";
import {button, count, say} from "./words.js";

/** @typedef {import("./search.js").Page} Page */

/**
 * @typedef {object} Search
 * @property {Record<string, string | undefined>} query
 * @property {import("./job_parts.js").Queue} queue
 * @property {boolean} readOnly
 * @property {Map<string, import("./actions.js").Target & {state: string}>} jobs
 * @property {string} refusal why no action may change all unfinished matches, if so.
 * @property {string | null} cursor where the count continues; null when it is complete.
 */

/** A larger count loads the database, so it waits until the user asks for it. */
const automaticPages = 5;

/** @type {Search | null} */
let shown = null;

/**
 * @param {Search} search
 * @param {Page} page
 */
function addPage(search, {jobs, next}) {
  // A dead letter in a separate table may have the id of another job.
  for (const job of jobs)
    search.jobs.set(`${job.state === "dead"} ${job.id}`,
                    {id: job.id, state: stateOf(job), is_child: job.is_child, is_actor: job.is_actor,
                     actor: job.actor, partition_key: job.partition_key});
  search.cursor = next || null;
}

/**
 * @param {string} text
 * @param {HTMLElement[]} buttons
 */
function draw(text, buttons = []) {
  say(byId("match-total"), text);
  redraw(byId("match-actions"), buttons);
}

/**
 * Explains the actions that are not offered, and matches that may be unexpected.
 * @param {Search} search
 */
function warnings({jobs, query: {key}, refusal}) {
  const unfinished = [...jobs.values()].filter(({state}) => !["processed", "removed", "dead"].includes(state));
  const byUniqueKey = key ? [...jobs.values()].filter((job) => job.partition_key !== key).length : 0;
  return [
    refusal && unfinished.length > 0 && `To change the unfinished jobs, narrow the search. ${refusal}.`,
    unfinished.some((job) => job.is_actor) && "Cancelling all matches keeps the actors among them.",
    byUniqueKey > 0 && byUniqueKey < jobs.size
      && `This is the unique key of ${count(byUniqueKey)} of them, and the partition key of the rest.`,
  ].filter(Boolean).join(" ");
}

/** @param {Search} search */
function actionButtons({jobs, queue, query, refusal}) {
  const settings = {in_bulk: true, skips_running: query.state === "ready" || query.state === "delayed"};
  // Lowest id first, so that the jobs of an ordered key change in order.
  const all = [...jobs.values()].sort((a, b) => a.id.length - b.id.length || (a.id < b.id ? -1 : 1));
  return jobActions.filter(({states}) => !refusal || states.includes("dead")).flatMap((action) => {
    // A search neither removes nor restores actors; the user selects those.
    const targets = all.filter(({state, is_actor: isActor}) => action.states.includes(state)
      && !(isActor && (action.path === "cancel" || state === "removed")));
    const change = async () => {
      if (await changeJobs(action, queue, targets, byId("said"), settings))
        byId("refresh").click();
    };
    return targets.length === 0 ? []
      : [button({id: `${action.path}-matches`}, `${action.label}: all ${count(targets.length)}`, change)];
  });
}

/**
 * @param {Search} search
 * @param {number} pages the most to read.
 */
async function countMatches(search, pages) {
  let failure = "";
  try {
    for (; pages > 0 && search.cursor !== null && search === shown; --pages) {
      draw(`Counting matches: ${count(search.jobs.size)}…`);
      addPage(search, await ask("jobs", {...search.query, cursor: search.cursor, limit: 1000, deep: 1}));
    }
  } catch (error) {
    failure = ` The count failed: ${/** @type {Error} */ (error).message}`;
  }
  if (search !== shown)
    return;
  say(byId("match-note"), search.readOnly ? "" : warnings(search));
  const total = `${countJobs([...search.jobs.values()])} ${search.jobs.size === 1 ? "matches" : "match"}`;
  if (search.cursor === null)
    draw(`${total}.`, search.readOnly ? [] : actionButtons(search));
  else
    draw(`${total} so far.${failure}`,
         [button({id: "count-matches"}, "Count all", () => countMatches(search, Infinity))]);
}

/** Ends a count that is running, and disables the actions until the next one. */
export function suspendMatches() {
  shown = null;
  for (const action of byId("match-actions").querySelectorAll("button"))
    action.disabled = true;
}

export function hideMatches() {
  suspendMatches();
  say(byId("match-note"), "");
  byId("matches").hidden = true;
}

/**
 * @param {Search["query"]} query
 * @param {Page} page the page of the search that is shown.
 * @param {Search["queue"]} queue
 * @param {boolean} readOnly
 */
export function showMatches(query, page, queue, readOnly) {
  shown = {query, queue, readOnly, jobs: new Map(), cursor: "", refusal: page.unfinished_refusal};
  if (!query.cursor)
    addPage(shown, page);
  byId("matches").hidden = shown.cursor === null && shown.jobs.size === 0;
  countMatches(shown, page.timed_out ? 0 : automaticPages);
}
