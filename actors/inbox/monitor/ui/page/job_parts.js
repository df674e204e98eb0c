// The parts of a job that lists and the job's own view both show.

import {actorBadge} from "./actor_parts.js";
import {linkTo, route} from "./route.js";
import {count, counted, element, moment} from "./words.js";

/**
 * @typedef {object} Job
 * @property {string} id
 * @property {string} state
 * @property {string | null} status
 * @property {string | null} attempts_made
 * @property {string | null} created_at
 * @property {string | null} retry_after
 * @property {string | null} processed_at
 * @property {string | null} last_error
 * @property {string | null} unique_key
 * @property {string | null} partition_key
 * @property {string | null} progress
 * @property {string | null} payload
 * @property {boolean} payload_is_binary
 * @property {boolean} [is_child]
 * @property {boolean} [is_actor]
 * @property {import("./actor_parts.js").Actor} [actor]
 * @property {boolean} [has_steps]
 * @property {boolean} [has_received]
 * @property {boolean} [handles_cancel]
 * @property {boolean} [is_cancelled]
 * @property {string[]} [awaited_signals]
 * @property {{for: string, until: string | null, topic: string}} [wait] what a delayed job waits for.
 */

/**
 * @typedef {object} Queue
 * @property {string} name
 * @property {string} paused
 * @property {{keys: boolean, errors: boolean, times: boolean,
 *   keeps_finished: boolean, discarded_status: string | null,
 *   shared_dead_letters: string | null}} features
 */

/** @type {Record<string, string>} */
const stateNames = {
  "ready": "Ready",
  "in-work": "Running",
  "delayed": "Delayed",
  "waiting": "Waiting",
  "processed": "Done",
  "removed": "Discarded",
  "dead": "Dead",
};

/**
 * The job's state, or "waiting" for a delayed job that a retry cannot advance,
 * or "removed" for a cancelled actor.
 * @param {Job} job
 */
export function stateOf(job) {
  if (job.is_actor && job.status === "discarded")
    return "removed";
  return job.state === "delayed" && job.wait ? "waiting" : job.state;
}

/** @param {{is_actor?: boolean}[]} jobs */
export const countJobs = (jobs) =>
  counted(jobs.length, jobs.length > 0 && jobs.every((job) => job.is_actor) ? "actor" : "job");

/**
 * 'for signal "approved", ends in 2 d'; nothing if the job does not wait.
 * @param {Job} job
 */
export function waitWords({wait, actor}) {
  if (actor)
    return actor.unread > 0 ? [counted(actor.unread, "unread message")] : actor.due ? ["wakes ", moment(actor.due)] : [];
  if (!wait)
    return [];
  return [`for ${wait.for}`, ...(wait.until ? [", ends ", moment(wait.until)] : [])];
}

/**
 * @param {Job} job
 * @param {Queue} queue
 */
export function stateBadge(job, {features}) {
  if (job.is_cancelled && job.state === "processed")
    return element("span", {class: "badge"}, "Cancelled");
  if (job.actor)
    return actorBadge(job.actor);
  if (job.state === "processed" && /^expired at .*, before it could start/.test(job.last_error ?? ""))
    return element("span", {class: "badge"}, "Expired");
  if (job.status !== null && job.status === features.discarded_status)
    return element("span", {class: "badge"}, "Discarded");
  const isShared = job.state === "dead" && features.shared_dead_letters;
  return element("span", {class: `badge state-${job.state}`},
                 isShared ? "Dead, shared" : stateNames[stateOf(job)]);
}

/**
 * Opens the job over the current list.
 * @param {Job} job
 * @param {Queue} queue
 */
export function jobLink(job, queue) {
  return linkTo({...route(), queue: queue.name, job: job.id, actor: null,
                 dead: job.state === "dead" ? "1" : null});
}

/**
 * @param {string} text
 * @returns {any} undefined if the text is not JSON.
 */
export function parseJson(text) {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/**
 * A bar with "3 of 10" and the message. Other text is shown as it is.
 * @param {string} text the progress column.
 */
export function progressBar(text) {
  const {done, total, message} = parseJson(text) ?? {};
  if (typeof done !== "number")
    return element("div", {class: "progress"}, text.slice(0, 200));
  const hasTotal = typeof total === "number" && total > 0;
  const amount = hasTotal ? `${count(done)} of ${count(total)}` : count(done);
  const bar = element("progress", {value: done, max: total, "aria-label": "Progress"});
  return element("div", {class: "progress"}, hasTotal ? bar : "",
                 message ? `${amount}: ${message}` : amount);
}

/**
 * Indents JSON, and returns other text as it is. It works on the tokens,
 * because parsed numbers above 2^53 would change.
 * @param {string} text
 */
export function indentJson(text) {
  if (typeof parseJson(text) !== "object")
    return text;
  let depth = 0;
  const newLine = () => `\n${"  ".repeat(Math.min(depth, 20))}`;
  return text.replace(/"(?:\\.|[^"\\])*"|\{\s*\}|\[\s*\]|[{}[\],:]|\s+/g, (token) => {
    switch (token) {
      case "{": case "[": ++depth; return token + newLine();
      case "}": case "]": --depth; return newLine() + token;
      case ",": return token + newLine();
      case ":": return ": ";
      default: return token.trim();
    }
  });
}
