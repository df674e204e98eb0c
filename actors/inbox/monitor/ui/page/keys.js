// The keys of a queue with the largest backlog and the longest wait.

import {ask} from "./ask.js";
import {redraw} from "./redraw.js";
import {byId, linkTo} from "./route.js";
import {count, element, say, span} from "./words.js";

/**
 * @typedef {{key: string | null, ready: number, oldest_ready_seconds: number}} Backlog
 */

const refreshInterval = 10e3;
let shown = {queue: "", at: 0};

/**
 * @param {string} queue
 * @param {Backlog} backlog
 * @param {boolean} sampled
 */
function tableRow(queue, {key, ready, oldest_ready_seconds}, sampled) {
  const name = key === null ? element("em", {}, "no key")
    : element("a", {href: linkTo({queue, state: "ready", key})}, key.slice(0, 1000));
  return element("tr", {"data-key": key},
    element("th", {scope: "row"}, name),
    element("td", {class: "number"}, count(ready) + (sampled ? "+" : "")),
    element("td", {class: "number"}, span(oldest_ready_seconds)));
}

/** @param {string} queue empty for a queue of actors, which have no partition keys. */
export async function showKeys(queue) {
  if (queue === shown.queue && Date.now() - shown.at < refreshInterval)
    return;
  if (queue !== shown.queue)
    byId("keys").hidden = true;
  shown = {queue, at: Date.now()};
  if (!queue)
    return;
  /** @type {{keys: Backlog[], sampled: boolean} | null} */
  const report = await ask("keys", {queue}).catch(() => null); // The queue's state shows errors.
  if (!report || queue !== shown.queue)
    return;
  const {keys, sampled} = report;
  byId("keys").hidden = keys.length === 0;
  redraw(byId("key-rows"), keys.map((key) => tableRow(queue, key, sampled)));
  say(byId("keys-note"), sampled ? "Counted among the next and the newest 10,000 jobs." : "");
}
