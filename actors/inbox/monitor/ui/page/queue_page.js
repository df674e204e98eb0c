// The page of one queue: its trouble, its totals, and the tab that the address names.

import {togglePause} from "./actions.js";
import {showActorReport} from "./actor_report.js";
import {showKeys} from "./keys.js";
import {showPlots} from "./plots.js";
import {statusBadge, toneOf} from "./queue_status.js";
import {redraw} from "./redraw.js";
import {amendRoute, byId, linkTo, route} from "./route.js";
import {hideRows, showRows} from "./rows.js";
import {conditionsOf} from "./search.js";
import {count, element, rate, say, span} from "./words.js";

/** @typedef {import("./queue_status.js").Queue} Queue */

/** @type {Queue | null} */
let shown = null;
/** Dead actors are rare, so their list appears with the first one. It then stays, with the result of an action. */
let listsDead = false;

/** @param {Queue} queue */
const firstState = ({actors}) => actors ? "actors" : "all";

/**
 * The tab and the list that the address names. Without either, a failing queue opens on its failures.
 * @param {Queue} queue
 * @returns {{tab?: string, state?: string}}
 */
function chooseTab(queue) {
  const {tab, state, prefix, after} = route();
  if (tab === "failures" || tab === "charts")
    return {tab};
  if (state || Object.keys(conditionsOf(route())).length > 0)
    return {state: state ?? "all"};
  const isFailing = queue.actors?.set_aside || (queue.is === "fails" && queue.now?.dead);
  return isFailing && !prefix && !after ? {tab: "failures"} : {state: firstState(queue)};
}

/**
 * @param {Queue} queue
 * @param {boolean} readOnly
 */
function showHeading(queue, readOnly) {
  const {name, table, now, actors, why} = queue;
  say(byId("name"), name);
  redraw(byId("queue-status"), [statusBadge(queue)]);
  const age = now ? `, as of ${span((Date.now() - Date.parse(now.at)) / 1000)} ago` : "";
  say(byId("place"), `Table ${table}${age}`);
  byId("pause").hidden = readOnly;
  say(byId("pause"), queue.paused ? "Resume" : "Pause");
  say(byId("why"), why);
  // A hanging message has its own notice.
  byId("why").hidden = !why || (queue.is === "stands" && Boolean(actors?.hanging.length));
  byId("why").classList.toggle("lags", toneOf(queue) !== "bad");
}

/** @param {Queue} queue */
function showJobTotals({now, actors}) {
  const totals = [["Done per second", rate(now?.finished_a_second ?? null)], ["Ready", count(now?.ready ?? null)],
                  ["Oldest ready", span(now?.oldest_ready_seconds ?? null)], ["Running", count(now?.in_work ?? null)]];
  byId("job-totals").hidden = Boolean(actors);
  redraw(byId("job-totals"), totals.map(([title, value]) =>
    element("div", {}, element("dt", {}, title), element("dd", {}, value))));
}

/**
 * @param {Queue} queue
 * @param {string} current
 */
function showTabs(queue, current) {
  for (const tab of ["list", "failures", "charts"]) {
    const link = byId(`${tab}-tab`);
    link.setAttribute("href", linkTo({queue: queue.name, ...(tab === "list" ? {state: firstState(queue)} : {tab})}));
    link.ariaCurrent = tab === current ? "page" : "false";
  }
  say(byId("list-tab"), queue.actors ? "Actors" : "Jobs");
  const failures = (queue.now?.dead ?? 0) + (queue.actors?.set_aside ?? 0);
  byId("failure-total").hidden = failures === 0;
  say(byId("failure-total"), count(failures));
  byId("no-failures").hidden = Boolean(queue.actors?.set_aside || queue.actors?.retrying.length);
  byId("states").hidden = current !== "list";
  byId("failures-panel").hidden = current !== "failures";
  byId("charts").hidden = current !== "charts";
}

/**
 * @param {Queue} queue
 * @param {(number | null)[][]} points of its charts.
 * @param {boolean} readOnly
 */
export function showQueue(queue, points, readOnly) {
  if (shown?.name !== queue.name)
    leaveQueue();
  shown = queue;
  const {tab, state} = chooseTab(queue);
  // In the address, the choice stays when the counts change.
  if (queue.now && (tab !== route().tab || state !== route().state))
    amendRoute({tab, state});
  byId("queue-view").classList.toggle("has-actors", Boolean(queue.actors));
  showHeading(queue, readOnly);
  showJobTotals(queue);
  showActorReport({name: queue.name, actors: queue.actors ?? undefined}, readOnly);
  showTabs(queue, tab ?? "list");
  listsDead = tab === "failures" && (listsDead || !queue.actors || Boolean(queue.now?.dead));
  byId("dead-title").hidden = !listsDead;
  if (state || listsDead)
    showRows(queue, state ?? "dead", readOnly);
  else
    hideRows();
  if (tab === "charts") {
    showPlots(points, queue);
    showKeys(queue.actors ? "" : queue.name);
  }
}

export function leaveQueue() {
  shown = null;
  listsDead = false;
  say(byId("pause-said"), "");
  hideRows();
}

/** @param {() => void} then runs after the user has paused or resumed the queue. */
export function onPauseChange(then) {
  byId("pause").addEventListener("click", async () => {
    if (shown)
      await togglePause(shown, byId("pause-said"));
    then();
  });
}
