// Polls the queues, and shows the view that the address names.

import {ask} from "./ask.js";
import {showFind} from "./find.js";
import {showJob} from "./job.js";
import {showOutboxes} from "./outboxes.js";
import {showOverview} from "./overview.js";
import {readProcesses, showProcesses} from "./processes.js";
import {leaveQueue, onPauseChange, showQueue} from "./queue_page.js";
import {worstFirst} from "./queue_status.js";
import {amendRoute, byId, route} from "./route.js";
import {showSchedules} from "./schedules.js";
import {conditionsOf} from "./search.js";
import {say} from "./words.js";

const hour = 3600e3;

const trouble = byId("trouble");
const points = new Map(); ///< of the plots, by queue
let newest = 0;
let unserved = [];
let seen = null;

/// These views are read when they open, and not with each poll.
const readers = {
  schedules: showSchedules,
  outboxes: () => showOutboxes(seen.outboxes),
  processes: showProcesses,
};
const views = ["queues", "queue", "search", ...Object.keys(readers)];

function keep(queues) {
  for (const {name, points: more} of queues) {
    const all = (points.get(name) ?? []).concat(more);
    points.set(name, all.filter((p) => p[0] > Date.now() - hour));
    newest = Math.max(newest, ...more.map((p) => p[0]));
  }
}

/// A link to jobs that names no queue means the first one.
function completeRoute(queues) {
  const {queue, state, job, actor} = route();
  const namesJobs = state || job || actor || Object.keys(conditionsOf(route())).length > 0;
  if (!queue && namesJobs && queues.length > 0 && queues.every((one) => one.now || one.trouble))
    amendRoute({queue: queues[0].name});
}

function viewOf({view, queue}) {
  if (view === "search" || Object.hasOwn(readers, view))
    return view;
  return queue ? "queue" : view || seen.queues.length > 0 ? "queues" : "outboxes";
}

let shown = null; ///< the view, and its queue
let overviewScroll = 0;

/// Does what a browser does for a new page. The overview keeps its place.
function enter(view, previous) {
  readers[view]?.();
  scrollTo(0, view === "queues" ? overviewScroll : 0);
  const isTyping = view === "search" && document.activeElement === byId("find-text");
  if (previous && !isTyping)
    byId(`${view}-view`).querySelector("h1").focus({preventScroll: true});
}

function showFrame(view, chosen, queues) {
  const isUnknown = view === "queue" && !chosen;
  for (const name of views)
    byId(`${name}-view`).hidden = name !== view || isUnknown;
  for (const name of ["queues", ...Object.keys(readers)])
    byId(`${name}-link`).ariaCurrent = name === view ? "page" : String(name === "queues" && view === "queue");
  byId("unknown").hidden = !isUnknown;
  say(byId("unknown"), isUnknown ? `This page has no queue called "${route().queue}".` : "");
  say(byId("source"), `Database: ${seen.database}`);
  byId("read-only").hidden = !seen.read_only;
  const stalled = queues.filter((queue) => queue.is === "stands").length;
  const title = view === "queue" ? route().queue : byId(`${view}-view`).querySelector("h1").textContent;
  document.title = `${stalled ? `(${stalled}) stalled – ` : ""}${title} – libinbox`;
}

function showAll() {
  const queues = worstFirst(seen.queues, unserved, route().queue);
  completeRoute(queues);
  const view = viewOf(route());
  const chosen = view === "queue" ? queues.find(({name}) => name === route().queue) : undefined;
  const previous = shown;
  shown = {view, queue: chosen?.name};
  if (previous?.view === "queues")
    overviewScroll = scrollY;
  showFrame(view, chosen, queues);
  if (view === "queues")
    showOverview(queues, points);
  chosen ? showQueue(chosen, points.get(chosen.name), seen.read_only) : leaveQueue();
  showFind(seen.queues);
  if (view !== previous?.view || shown.queue !== previous.queue)
    enter(view, previous);
  showJob(chosen, seen.read_only, seen.queues.map(({name}) => name));
}

let polls = 0; ///< only the response to the last one counts
let timer = 0;

async function look() {
  const poll = ++polls;
  clearTimeout(timer);
  try {
    const fresh = await ask("queues", {after: newest});
    if (poll !== polls)
      return;
    seen = fresh;
    readProcesses().then((report) => {
      unserved = report.unserved;
    });
    keep(seen.queues);
    say(trouble, seen.trouble ? `The database does not respond: ${seen.trouble}` : "");
    showAll();
  } catch (why) {
    say(trouble, why.message);
  }
  trouble.hidden = trouble.textContent === "";
  if (poll === polls)
    timer = setTimeout(look, 2000);
}

onPauseChange(look);
for (const [name, read] of Object.entries(readers))
  byId(`refresh-${name}`).addEventListener("click", read);
// A dialog that closes takes its job out of the address. A copy of the entry
// comes first, so that Back opens the job again.
document.addEventListener("close", ({target}) => {
  if (target === byId("job") && !target.open && (route().job || route().actor))
    history.pushState(null, "");
}, {capture: true});
history.scrollRestoration = "manual";
window.addEventListener("hashchange", () => seen && showAll());
look();
