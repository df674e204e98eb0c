// The running processes, and what none of them serves.

import {ask} from "./ask.js";
import {redraw} from "./redraw.js";
import {byId, linkTo} from "./route.js";
import {element, moment} from "./words.js";

/**
 * @typedef {{host: string, pid: number, version: string, started_at: string, seen_at: string,
 *   queues: {queue: string, nodes: string[]}[], schedules: string[]}} Process
 * @typedef {{processes: Process[], unserved: string[], known: boolean, error?: string}} Report
 */

const refreshInterval = 5e3;
let askedAt = 0;
/** @type {Promise<Report>} */
let latest;

export function readProcesses() {
  if (Date.now() - askedAt >= refreshInterval) {
    askedAt = Date.now();
    latest = ask("processes")
      .catch((error) => ({processes: [], unserved: [], known: false, error: error.message}));
  }
  return latest;
}

/** @param {Process} process */
function tableRow({host, pid, version, started_at: started, seen_at: seen, queues, schedules}) {
  const served = queues.map(({queue, nodes}) => element("div", {},
    element("a", {href: linkTo({queue})}, queue), nodes.length > 0 ? ` on the nodes ${nodes.join(", ")}` : ""));
  return element("tr", {"data-key": `${host} ${pid}`},
    element("th", {scope: "row"}, `${host}, pid ${pid}`),
    element("td", {"data-title": "Version"}, version),
    element("td", {"data-title": "Serves"}, element("div", {}, ...served,
            ...schedules.map((name) => element("div", {}, `schedule ${name}`)))),
    element("td", {"data-title": "Started"}, moment(started)),
    element("td", {"data-title": "Last heartbeat"}, moment(seen)));
}

/** @param {Report} report */
function table({processes, known, error}) {
  if (error)
    return element("p", {class: "alarm"}, error);
  if (processes.length === 0)
    return element("p", {}, known ? "No process is running."
      : "Heartbeats need the table inbox_processes, which inboxctl migrate creates.");
  const titles = ["Process", "Version", "Serves", "Started", "Last heartbeat"];
  return element("table", {class: "stacked"},
    element("thead", {}, element("tr", {}, ...titles.map((title) => element("th", {scope: "col"}, title)))),
    element("tbody", {}, ...processes.map(tableRow)));
}

export async function showProcesses() {
  askedAt = 0;
  redraw(byId("process-list"), [table(await readProcesses())]);
}
