// All queues, those first that need somebody, and one of them below.

import {togglePause} from "./actions.js";
import {showActorReport} from "./actor_report.js";
import {ask} from "./ask.js";
import {sketch} from "./drawing.js";
import {showJob} from "./job.js";
import {showKeys} from "./keys.js";
import {showOutboxes} from "./outboxes.js";
import {showPlots} from "./plots.js";
import {readProcesses, showProcesses} from "./processes.js";
import {arrange} from "./redraw.js";
import {amendRoute, byId, route} from "./route.js";
import {firstState, showRows} from "./rows.js";
import {showSchedules} from "./schedules.js";
import {count, element, say, shape, span} from "./words.js";

/// How a queue is, the worst first.
const kinds = {
  stands: "■ Stalled",
  blind: "✕ Cannot be read",
  lags: "▲ Backlog growing",
  fails: "▲ Jobs failing",
  unserved: "○ Not served",
  blocked: "◆ Waiting for a job",
  limited: "◆ At its limit",
  paused: "‖ Paused",
  unknown: "? Not checked yet",
  runs: "● Healthy",
};
const order = Object.keys(kinds);
const hour = 3600e3;

const trouble = document.getElementById("trouble");
const points = new Map(); ///< of the plots, by queue
const lines = new Map(); ///< of the table, by queue
let newest = 0;
let unserved = [];

function keep(queues) {
  for (const {name, points: more} of queues) {
    const all = (points.get(name) ?? []).concat(more);
    points.set(name, all.filter((p) => p[0] > Date.now() - hour));
    newest = Math.max(newest, ...more.map((p) => p[0]));
  }
}

function makeLine(name) {
  const cells = [["is"], ["number", "ready"], ["number", "running"],
                 ["number oldest", "oldest"], ["number", "dead letters"]]
    .map(([kind, label]) => element("td", {class: kind, "data-label": label ?? null}));
  const sketched = shape("path", {class: "ready"});
  const row = element("tr", {},
    element("th", {scope: "row"},
            element("a", {href: `#${new URLSearchParams({queue: name})}`}, name)),
    ...cells,
    element("td", {class: "more"},
            shape("svg", {viewBox: "0 0 140 20", "aria-hidden": "true"}, sketched)));
  return {row, cells, sketched};
}

function showLine(queue, is_chosen) {
  if (!lines.has(queue.name))
    lines.set(queue.name, makeLine(queue.name));
  const {row, cells, sketched} = lines.get(queue.name);
  const now = queue.now ?? {};
  const kind = queue.actors && queue.is === "fails" ? "▲ Messages failing" : kinds[queue.is];
  const texts = [kind, count(now.ready ?? null), count(now.in_work ?? null),
                 span(now.oldest_ready_seconds ?? null), count(now.dead ?? null)];
  texts.forEach((text, i) => say(cells[i], text));
  cells[4].classList.toggle("dead", now.dead > 0);
  row.className = queue.is;
  is_chosen ? row.setAttribute("aria-current", "true") : row.removeAttribute("aria-current");
  sketched.setAttribute("d", sketch(points.get(queue.name)));
  return row;
}

/// The one that the address names, or the first. The first is written into the
/// address once all are counted, so that it stays when their order changes.
function choose(queues) {
  const name = route().queue;
  const chosen = name ? queues.find((queue) => queue.name === name) : queues[0];
  if (chosen && queues.every((queue) => queue.now || queue.trouble))
    amendRoute({queue: chosen.name, state: route().state ?? firstState(chosen)});
  const unknown = byId("unknown");
  unknown.hidden = Boolean(chosen);
  say(unknown, name ? `This page has no queue called "${name}".` : "There are no queues.");
  return chosen;
}

let shownQueue = null;

function showQueue(queue, readOnly) {
  if (shownQueue?.name !== queue.name)
    say(byId("pause-said"), "");
  shownQueue = queue;
  byId("pause").hidden = readOnly;
  say(byId("pause"), queue.paused ? "Resume" : "Pause");
  document.getElementById("queue").hidden = false; // a plot is as wide as its place
  say(document.getElementById("name"), queue.name);
  const at = queue.now ? `, as of ${span((Date.now() - Date.parse(queue.now.at)) / 1000)} ago` : "";
  say(document.getElementById("place"), `table ${queue.table}${at}`);
  const hasHang = queue.actors?.hanging.length > 0; // It has its own notice.
  const why = document.getElementById("why");
  say(why, queue.trouble ? `The last query failed: ${queue.trouble}` : queue.why);
  why.hidden = why.textContent === "" || (queue.is === "stands" && hasHang);
  why.classList.toggle("lags", ["lags", "fails", "unserved", "blocked", "limited", "paused"].includes(queue.is));
  showActorReport(queue, readOnly);
  showPlots(points.get(queue.name), queue);
  showKeys(queue.actors ? "" : queue.name);
  showRows(queue, readOnly);
}

/**
 * The queue "default" stands for an empty table until it has a job or a process.
 * @param {{name: string, now?: Record<string, number>}} queue
 */
function isPlaceholder({name, now}) {
  return name === "default" && unserved.includes(name)
    && !["ready", "in_work", "delayed", "idle_actors", "processed", "dead"].some((state) => now?.[state]);
}

function filterQueues() {
  const text = byId("queue-filter").value.trim().toLowerCase();
  const rows = [...document.querySelector("#queues tbody").rows];
  for (const row of rows)
    row.hidden = !row.cells[0].textContent.toLowerCase().includes(text);
  const matches = rows.filter((row) => !row.hidden).length;
  say(byId("queue-total"), text ? `${count(matches)} of ${count(rows.length)}` : "");
}

/// Follows a click on a queue. A short list stays where it is.
function openQueue(event) {
  const link = event.target.closest("a");
  if (!link || event.ctrlKey || event.metaKey || event.shiftKey)
    return;
  event.preventDefault();
  location.hash = link.hash;
  showAll(seen);
  byId("name").focus({preventScroll: true});
  if (byId("queue").getBoundingClientRect().top > innerHeight / 2)
    byId("queue").scrollIntoView();
}

function showQueues({queues: all, read_only}) {
  const queues = all.filter((queue) =>
    all.length === 1 || queue.name === route().queue || !isPlaceholder(queue));
  for (const queue of queues)
    if (queue.trouble)
      queue.is = "blind";
    else if (queue.is === "runs" && unserved.includes(queue.name) && !isPlaceholder(queue))
      Object.assign(queue, {is: "unserved", why: "No process of version 0.2 or later serves this queue, or none has a worker node or a working handler."});
  queues.sort((a, b) => order.indexOf(a.is) - order.indexOf(b.is));
  const chosen = choose(queues);
  const rows = queues.map((queue) => showLine(queue, queue === chosen));
  arrange(document.querySelector("#queues tbody"), rows);
  byId("queue").hidden = !chosen;
  filterQueues();
  if (chosen)
    showQueue(chosen, read_only);
  return chosen;
}

const views = {
  queues: () => {}, // They are redrawn with each poll.
  schedules: showSchedules,
  outboxes: () => showOutboxes(seen.outboxes),
  processes: showProcesses,
};
let seen = null;
let shownView = null;

function showAll({database, queues, read_only}) {
  const first = queues.length > 0 ? "queues" : "outboxes";
  const view = Object.hasOwn(views, route().view) ? route().view : first;
  for (const name of Object.keys(views)) {
    byId(`${name}-view`).hidden = name !== view;
    byId(`${name}-link`).setAttribute("aria-current", name === view ? "page" : "false");
  }
  if (view !== shownView)
    views[view]();
  shownView = view;
  say(byId("source"), database);
  byId("read-only").hidden = !read_only;
  showJob(view === "queues" ? showQueues(seen) : undefined, read_only,
          queues.map(({name}) => name));
  const still = queues.filter((queue) => queue.is === "stands").length;
  document.title = still ? `(${still}) stalled – Queues` : "Queues";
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
    showAll(seen);
  } catch (why) {
    say(trouble, why.message);
  }
  trouble.hidden = trouble.textContent === "";
  if (poll === polls)
    timer = setTimeout(look, 2000);
}

byId("queue-filter").addEventListener("input", filterQueues);
byId("queues").addEventListener("click", openQueue);
byId("pause").addEventListener("click", async () => {
  await togglePause(shownQueue, byId("pause-said"));
  look();
});
byId("refresh-schedules").addEventListener("click", views.schedules);
byId("refresh-outboxes").addEventListener("click", views.outboxes);
byId("refresh-processes").addEventListener("click", views.processes);
window.addEventListener("hashchange", () => seen && showAll(seen));
look();
