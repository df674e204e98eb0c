// The table of all queues.

import {sketch} from "./drawing.js";
import {statusBadge} from "./queue_status.js";
import {redraw} from "./redraw.js";
import {amendRoute, byId, linkTo, route} from "./route.js";
import {count, counted, element, say, shape, span} from "./words.js";

/** @typedef {import("./queue_status.js").Queue} Queue */

const filter = /** @type {HTMLInputElement} */ (byId("queue-filter"));
const body = /** @type {HTMLTableElement} */ (byId("queues")).tBodies[0];

/**
 * @param {string} label follows the number in a narrow window.
 * @param {number | null | undefined} amount
 * @param {string} classes
 * @param {Node | string} content
 */
const cell = (label, amount, classes = "", content = count(amount ?? null)) =>
  element("td", {class: `number ${amount ? "" : "zero"} ${classes}`, "data-label": label}, content);

/**
 * A number of failures, which links to them.
 * @param {string} queue
 * @param {number | null | undefined} amount
 */
const failures = (queue, amount) => amount
  ? element("a", {href: linkTo({queue, tab: "failures"})}, count(amount)) : count(amount ?? null);

/**
 * @param {Queue} queue
 * @param {(number | null)[][]} points
 */
function tableRow(queue, points) {
  const {name, now, actors, why} = queue;
  return element("tr", {"data-key": name, class: queue.is},
    element("th", {scope: "row"}, element("a", {href: linkTo({queue: name})}, name)),
    element("td", {class: "verdict"}, statusBadge(queue), why && element("div", {class: "note"}, why)),
    cell("ready", now?.ready),
    cell("running", now?.in_work),
    cell(actors ? "idle or retrying" : "delayed or waiting", now && now.delayed + now.idle_actors),
    cell("oldest", now?.oldest_ready_seconds, "oldest", span(now?.oldest_ready_seconds ?? null)),
    cell("dead", now?.dead, "dead", failures(name, now?.dead)),
    cell("unread", actors?.unread, "mail unread", actors ? count(actors.unread) + (actors.sampled ? "+" : "") : "–"),
    cell("set aside", actors?.set_aside, "mail aside", failures(name, actors?.set_aside)),
    element("td", {class: "more"}, shape("svg", {viewBox: "0 0 140 20", "aria-hidden": "true"},
                                         shape("path", {class: "ready", d: sketch(points)}))));
}

/** @type {() => void} */
let draw = () => {};

/**
 * @param {Queue[]} queues
 * @param {Map<string, (number | null)[][]>} points of the charts, by queue.
 */
export function showOverview(queues, points) {
  filter.value = route().filter ?? "";
  byId("queues").classList.toggle("has-actors", queues.some(({actors}) => actors));
  draw = () => {
    const text = filter.value.trim().toLowerCase();
    const matches = queues.filter(({name}) => name.toLowerCase().includes(text));
    redraw(body, matches.map((queue) => tableRow(queue, points.get(queue.name) ?? [])));
    say(byId("queue-total"), (text ? `${count(matches.length)} of ` : "") + counted(queues.length, "queue"));
  };
  draw();
}

filter.addEventListener("input", () => {
  amendRoute({filter: filter.value});
  draw();
});
