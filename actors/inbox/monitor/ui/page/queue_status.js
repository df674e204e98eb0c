// The label of a queue, and the order of the queues by it.

import {element} from "./words.js";

/**
 * @typedef {object} Counts
 * @property {string} at
 * @property {number} ready
 * @property {number} in_work
 * @property {number} delayed
 * @property {number} idle_actors
 * @property {number | null} processed
 * @property {number | null} dead
 * @property {number | null} oldest_ready_seconds
 * @property {number | null} finished_a_second
 */

/**
 * @typedef {object} Status
 * @property {string} table
 * @property {string} is a key of `labels`.
 * @property {string} why
 * @property {string} trouble the error of the last count.
 * @property {Counts | null} now
 * @property {(import("./actor_report.js").Report & {key_prefix: string}) | null} actors
 */

/** @typedef {import("./job_parts.js").Queue & Status} Queue */

/** @type {Record<string, [text: string, tone: string]>} the worst first. */
const labels = {
  stands: ["■ Stalled", "bad"],
  blind: ["✕ Cannot be read", "bad"],
  lags: ["▲ Backlog growing", "warning"],
  fails: ["▲ Jobs failing", "warning"],
  unserved: ["○ Not served", "warning"],
  blocked: ["◆ Waiting for a job", "neutral"],
  limited: ["◆ At its limit", "neutral"],
  paused: ["‖ Paused", "neutral"],
  unknown: ["? Not checked yet", "neutral"],
  runs: ["● Healthy", "good"],
};
const order = Object.keys(labels);

/** @param {Queue} queue */
export const toneOf = ({is}) => labels[is][1];

/** @param {Queue} queue */
export function statusBadge(queue) {
  const text = queue.actors && queue.is === "fails" ? "▲ Messages failing" : labels[queue.is][0];
  return element("span", {class: `is ${toneOf(queue)}`}, text);
}

/**
 * The queue "default" stands for an empty table until it has a job or a process.
 * @param {Queue} queue
 */
const isEmptyDefault = ({name, now}) => name === "default"
  && !(now && (now.ready || now.in_work || now.delayed || now.idle_actors || now.processed || now.dead));

/**
 * @param {Queue} queue
 * @param {boolean} isUnserved
 * @returns {Queue}
 */
function withStatus(queue, isUnserved) {
  if (queue.trouble)
    return {...queue, is: "blind", why: `The last query failed: ${queue.trouble}`};
  if (queue.is === "runs" && isUnserved && !isEmptyDefault(queue))
    return {...queue, is: "unserved", why: "No process serves this queue, or none has a worker node or a working handler."};
  return queue;
}

/**
 * @param {Queue[]} queues
 * @param {string[]} unserved the queues that no process serves.
 * @param {string | undefined} wanted a queue that is listed even if it is a placeholder.
 */
export function worstFirst(queues, unserved, wanted) {
  return queues
    .filter((queue) => queues.length === 1 || queue.name === wanted
      || !(isEmptyDefault(queue) && unserved.includes(queue.name)))
    .map((queue) => withStatus(queue, unserved.includes(queue.name)))
    .sort((a, b) => order.indexOf(a.is) - order.indexOf(b.is));
}
