// The load of a queue's actors, and their messages that hang or have failed.

import {refreshActors} from "./actor_list.js";
import {actorLink, cardTable} from "./actor_parts.js";
import {ask} from "./ask.js";
import {failureTable} from "./failure_rows.js";
import {hangingNotice, resendAll} from "./mail_actions.js";
import {redraw} from "./redraw.js";
import {byId} from "./route.js";
import {count, element, moment, rate, say, span} from "./words.js";

/**
 * @typedef {object} Report
 * @property {number} unread
 * @property {number} oldest_unread_seconds
 * @property {boolean} sampled
 * @property {number} set_aside
 * @property {number} messages_per_second
 * @property {{key: string, recent_messages: number, unread: number, oldest_unread_seconds: number}[]} busiest
 * @property {import("./actor_parts.js").Hanging[]} hanging
 * @property {import("./actor_parts.js").Actor[]} retrying
 */

/** @type {import("./mail_actions.js").View} */
let view = {queue: "", readOnly: true, status: byId("mail-said"), onChange: refreshAll};
/** @type {number | null} Reading the reasons is costly, so they follow this count. */
let setAside = null;
let nextReportAt = 0;

/** The new report arrives with the next poll of the queues. A slow one is requested less often. */
async function renewReport() {
  const start = performance.now();
  nextReportAt = Infinity;
  await ask("actor-report", {queue: view.queue}).catch(() => null); // The last one stays.
  nextReportAt = start + Math.max(5e3, 20 * (performance.now() - start));
}

function refreshAll() {
  renewReport();
  refreshActors();
  refreshFailures();
  setAside = null; // The messages may fail again before the next count.
}

async function refreshFailures() {
  const {queue} = view;
  /** @type {import("./failure_rows.js").Failures | Error} */
  const found = await ask("failures", {queue}).catch((error) => error);
  if (queue !== view.queue)
    return;
  const part = found instanceof Error ? element("p", {class: "alarm"}, found.message)
    : failureTable(view, found);
  byId("failures").hidden = !part;
  redraw(byId("failure-rows"), [part]);
}

/** @param {Report} report */
function totals({messages_per_second: speed, unread, sampled, oldest_unread_seconds: age, set_aside: aside}) {
  return [["Messages per second", rate(speed)], ["Unread", count(unread) + (sampled ? "+" : "")],
          ["Oldest unread", span(unread > 0 ? age : null)], ["Set aside", count(aside)]]
    .map(([title, value]) => element("div", {}, element("dt", {}, title), element("dd", {}, value)));
}

/** @param {Report} report */
function showTables({busiest, retrying}) {
  byId("busiest").hidden = busiest.length === 0;
  redraw(byId("busiest-rows"), busiest.map(({key, recent_messages: recent, unread, oldest_unread_seconds: age}) =>
    element("tr", {"data-key": key}, element("th", {scope: "row"}, actorLink(view.queue, key)),
      ...[count(recent), count(unread), span(unread > 0 ? age : null)]
        .map((text) => element("td", {class: "number"}, text)))));
  byId("retrying").hidden = retrying.length === 0;
  redraw(byId("retrying-rows"), [cardTable(["Key", "Error", "Next try"], retrying.map(({key, last_error: error, due}) =>
    ({key, cells: [actorLink(view.queue, key), element("span", {class: "error"}, error), due ? moment(due) : "now"]})))]);
}

/**
 * @param {{name: string, actors?: Report}} queue
 * @param {boolean} readOnly
 */
export function showActorReport({name, actors}, readOnly) {
  if (name !== view.queue) {
    view = {...view, queue: name, readOnly};
    setAside = null;
    byId("failures").hidden = true;
    say(view.status, "");
  }
  byId("actor-report").hidden = !actors;
  if (!actors)
    return;
  if (!document.hidden && performance.now() >= nextReportAt)
    renewReport();
  byId("resend-form").hidden = readOnly;
  redraw(byId("hanging"), actors.hanging.map((message) => hangingNotice(view, message)));
  redraw(byId("actor-totals"), totals(actors));
  showTables(actors);
  if (actors.set_aside !== setAside)
    refreshFailures();
  setAside = actors.set_aside;
}

byId("refresh-actors").addEventListener("click", refreshFailures);
byId("resend-form").addEventListener("submit", (event) => {
  event.preventDefault();
  resendAll(view, /** @type {HTMLInputElement} */ (byId("resend-error")).value.trim());
});
