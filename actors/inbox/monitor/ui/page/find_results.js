// The actors and jobs of one queue that have a key or an id, and their table.

import {actorBadge, cardTable} from "./actor_parts.js";
import {ask} from "./ask.js";
import {stateBadge} from "./job_parts.js";
import {contents} from "./job_table.js";
import {linkTo} from "./route.js";
import {counted, element} from "./words.js";

/** @typedef {import("./queue_status.js").Queue} Queue */
/** @typedef {import("./actor_parts.js").Actor} Actor */
/** @typedef {import("./job_parts.js").Job} Job */

/**
 * @typedef {object} Match
 * @property {string} id tells it from the other matches in its queue.
 * @property {string} title
 * @property {string} link
 * @property {boolean} isExact false if only the start of its key matches.
 * @property {HTMLElement} badge
 * @property {(HTMLElement | string)[]} preview
 */

/**
 * @typedef {object} Result
 * @property {string} queue
 * @property {Match[]} matches
 * @property {string} [more] the link to the queue's own search, if more may match.
 * @property {string} [error]
 */

const mostMatches = 10;

/**
 * @param {Queue} queue
 * @param {string} prefix
 * @param {Result} result
 */
async function addActors({name: queue}, prefix, result) {
  /** @type {{actors: Actor[]}} */
  const {actors} = await ask("actors", {queue, prefix});
  if (actors.length > mostMatches)
    result.more = linkTo({queue, state: "actors", prefix});
  for (const actor of actors.slice(0, mostMatches))
    result.matches.push({
      id: `${actor.status === "dead"} ${actor.id}`, title: actor.key, isExact: actor.key === prefix,
      link: linkTo({queue, actor: actor.key}), badge: actorBadge(actor),
      preview: [element("code", {class: "preview"}, actor.state),
                actor.last_error && element("div", {class: "error preview"}, actor.last_error)]});
}

/**
 * @param {Queue} queue
 * @param {{id: string} | {key: string}} condition
 * @param {Result} result
 */
async function addJobs(queue, condition, result) {
  /** @type {import("./search.js").Page} */
  const {jobs, next} = await ask("jobs", {queue: queue.name, limit: mostMatches, deep: 1, ...condition});
  if (next)
    result.more ??= linkTo({queue: queue.name, state: "all", ...condition});
  for (const job of jobs) {
    const isDead = job.state === "dead"; // A dead letter in a separate table may have the id of another job.
    const id = `${isDead} ${job.id}`;
    if (!result.matches.some((match) => match.id === id))
      result.matches.push({
        id, title: job.actor?.key ?? `Job ${job.id}`, isExact: true, badge: stateBadge(job, queue),
        link: linkTo({queue: queue.name, job: job.id, dead: isDead ? "1" : null}), preview: contents(job)});
  }
}

/**
 * @param {Queue} queue
 * @param {string} text
 */
export async function findInQueue(queue, text) {
  /** @type {Result} */
  const result = {queue: queue.name, matches: []};
  const keyPrefix = queue.actors?.key_prefix ?? "";
  try {
    if (queue.actors)
      await addActors(queue, text, result);
    // Dead and removed actors are found only as jobs.
    if (queue.features.keys && !result.matches.some(({isExact}) => isExact))
      await addJobs(queue, {key: text.startsWith(keyPrefix) ? text : keyPrefix + text}, result);
    await addJobs(queue, {id: text}, result).catch((error) => {
      if (error.cause !== 400) // The server refuses a text that cannot be an id of this table.
        throw error;
    });
  } catch (error) {
    result.error = /** @type {Error} */ (error).message;
  }
  return result;
}

/** @param {Result[]} results */
function notes(results) {
  const failed = results.filter(({error}) => error);
  const others = failed.length > 1 ? ` and ${counted(failed.length - 1, "other queue")}` : "";
  return [
    ...results.filter(({more}) => more).map(({queue, more}) =>
      element("p", {}, element("a", {href: more}, `Search for more in ${queue}`))),
    failed.length === 0 ? ""
      : element("p", {class: "alarm"}, `The search failed in ${failed[0].queue}${others}: ${failed[0].error}`)];
}

/**
 * The rows keep their order while more arrive, so that none moves under the pointer.
 * @param {Result[]} results
 */
export function resultTable(results) {
  const rows = results.flatMap(({queue, matches}) => matches.map(({id, title, link, badge, preview}) => ({
    key: `${queue} ${id}`,
    cells: [element("a", {href: link}, title), queue, badge.cloneNode(true),
            element("div", {}, ...preview.map((part) => part && /** @type {Node} */ (part).cloneNode(true)))]})));
  return [cardTable(["Actor or job", "Queue", "Status", "Contents"], rows), ...notes(results)];
}
