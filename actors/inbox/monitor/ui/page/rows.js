// The jobs of a queue by state and search, one page at a time. A page stays as
// it is until the user asks for another, so that a selection does not move.

import {showActors} from "./actor_list.js";
import {countJobs} from "./job_parts.js";
import {showJobs} from "./job_table.js";
import {hideMatches, showMatches, suspendMatches} from "./matches.js";
import {byId, navigate, route} from "./route.js";
import {conditionsOf, readPage, showSearch} from "./search.js";
import {count, element, say} from "./words.js";

const states = [
  {name: "actors", title: "By key"},
  {name: "all", title: "All"},
  {name: "ready", title: "Ready", at: "ready"},
  {name: "in-work", title: "Running", at: "in_work"},
  {name: "delayed", title: "Delayed or waiting", ofActors: "Idle or retrying", at: "delayed"},
  {name: "processed", title: "Done", at: "processed"},
  {name: "dead", title: "Dead", at: "dead"},
];

const summary = byId("summary");
const earlier = new Map(); ///< the cursor of the page before a page's
let queue = null;
let readOnly = false;
let query = {};
let next = "";
let requests = 0; ///< only the response to the last one is shown

for (const s of states) {
  s.figure = element("b");
  s.choice = element("input", {type: "radio", name: "state", value: s.name});
  s.choice.addEventListener("change", () => navigate({state: s.name, cursor: null}));
  s.caption = element("span");
  s.label = element("label", {}, s.choice, s.caption, " ", s.figure);
  byId("states").append(s.label);
}

const isSearch = () => Object.keys(conditionsOf(query)).length > 0;

/**
 * Idle actors are listed after the delayed jobs, but do not count as such.
 * @param {string} state
 */
const idleIn = (state) => (state === "delayed" && queue.now?.idle_actors) || 0;

/// Ends the list's requests. The next list is read anew.
export function hideRows() {
  ++requests;
  query = {};
  hideMatches();
  showActors(null);
  byId("jobs").hidden = true;
  byId("jobs").removeAttribute("aria-busy");
}

/// Shows how many jobs are in each state, and lists them if the route changed.
export function showRows(of, state, isReadOnly) {
  const wanted = route();
  const before = query;
  queue = of;
  readOnly = isReadOnly;
  query = {queue: of.name, state: state === "all" ? "" : state,
           ...conditionsOf(wanted), cursor: wanted.cursor ?? ""};
  if (of.actors && query.key && !query.key.startsWith(of.actors.key_prefix))
    query.key = of.actors.key_prefix + query.key;
  byId("jobs").hidden = false;
  byId("job-list").hidden = state === "actors";
  showActors(state === "actors" ? of.name : null);
  for (const s of states) {
    const jobs = of.now?.[s.at] ?? null;
    s.choice.checked = s.name === state;
    s.label.hidden = (s.name === "actors" ? !of.actors : Boolean(s.at) && jobs === null) && !s.choice.checked;
    // The counts are those of the queue, and not of the search.
    const discarded = s.name === "processed" && of.now?.discarded
      ? ` (${count(of.now.discarded)} discarded)` : "";
    say(s.caption, (of.actors && s.ofActors) || s.title);
    say(s.figure, jobs === null || isSearch() ? "" : count(jobs + idleIn(s.name)) + discarded);
  }
  if (state === "actors" || JSON.stringify(before) === JSON.stringify(query))
    return;
  say(byId("said"), "");
  showSearch(wanted, of);
  showJobs([], of, readOnly);
  hideMatches();
  list();
}

/// The first page has as many jobs as were counted in its state, so the rest of
/// a large table need not be scanned.
function hasAll(page) {
  const counted = queue.now?.[states.find((s) => s.name === query.state)?.at] ?? null;
  return !isSearch() && !query.cursor && counted !== null && page.jobs.length >= counted + idleIn(query.state);
}

function describe(page) {
  const found = countJobs(page.jobs);
  if (page.timed_out && !hasAll(page))
    return `Found ${found} among ${count(page.scanned)}. The search stopped at its `
      + "time limit, and more jobs may match.";
  if (page.jobs.length > 0)
    return page.next || query.cursor ? `${found} on this page` : found;
  const noun = queue.actors ? "actor" : "job";
  if (query.cursor || isSearch())
    return query.cursor ? `No more ${noun}s.` : `No ${noun} matches.`;
  const state = states.find((s) => s.name === query.state);
  return state ? `No ${noun} is ${state.caption.textContent.toLowerCase()}.` : `No ${noun}s.`;
}

function showPager(page) {
  next = page.timed_out && hasAll(page) ? "" : page.next;
  const hasEarlier = earlier.has(query.cursor);
  byId("previous").hidden = !query.cursor;
  say(byId("previous"), hasEarlier ? "Previous page" : "First page");
  byId("next").hidden = !next;
  say(byId("next"), page.timed_out ? "Continue search" : "Next page");
}

function showSharing(jobs) {
  const others = queue.features.shared_dead_letters;
  const shared = byId("shared");
  shared.hidden = !others || (query.state !== "dead" && !jobs.some((j) => j.state === "dead"));
  say(shared, `Shared dead letters: these are mixed with ${others}. `
    + "The table does not record which queue each one came from.");
}

async function list() {
  const request = ++requests;
  suspendMatches();
  summary.className = "";
  say(summary, "Loading…");
  byId("jobs").setAttribute("aria-busy", "true");
  try {
    const page = await readPage(query, (first) => {
      if (request !== requests || hasAll(first))
        return false;
      if (byId("rows").hidden) // A refresh must not shorten the list meanwhile.
        showJobs(first.jobs, queue, readOnly);
      say(summary, "Searching…");
      return true;
    });
    if (request !== requests)
      return;
    showJobs(page.jobs, queue, readOnly);
    say(summary, describe(page));
    showPager(page);
    showSharing(page.jobs);
    if (isSearch())
      showMatches(query, page, queue, readOnly);
  } catch (why) {
    if (request !== requests)
      return;
    summary.className = "alarm";
    say(summary, why.message);
    hideMatches();
    showPager({jobs: [], next: ""});
  }
  byId("jobs").removeAttribute("aria-busy");
}

function turnTo(cursor) {
  navigate({cursor});
  summary.focus();
}

byId("refresh").addEventListener("click", () => {
  if (queue?.actors)
    byId("refresh-actors").click();
  if (query.queue && query.state !== "actors")
    list();
});
byId("previous").addEventListener("click", () => turnTo(earlier.get(query.cursor)));
byId("next").addEventListener("click", () => {
  earlier.set(next, query.cursor);
  turnTo(next);
});
