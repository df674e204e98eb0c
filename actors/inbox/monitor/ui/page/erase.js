// Erases one actor or job for good, after a confirmation that counts what it deletes.

import {confirmed, report} from "./actions.js";
import {ask} from "./ask.js";
import {count, counted} from "./words.js";

/** @typedef {import("./job_parts.js").Job} Job */
/** @typedef {{jobs: number, unread: number, set_aside: number, replies: number, routed: number}} Rows */

/**
 * @param {Job} job
 * @param {Rows} rows
 */
function deletedParts({actor}, {jobs, unread, set_aside: aside, replies, routed}) {
  return [
    actor ? "its state, timers and history" : "its payload, result, errors and steps",
    jobs > 1 && `${count(jobs - 1)} other ${jobs === 2 ? "actor or job" : "actors or jobs"} with this key`,
    unread > 0 && counted(unread, "unread message"),
    aside > 0 && `${counted(aside, "message")} set aside`,
    replies > 0 && `${count(replies)} stored ${replies === 1 ? "reply" : "replies"}`,
    routed > 0 && `${counted(routed, "message")} in the queue inbox.signals`,
  ].filter((part) => part !== false);
}

/** @param {Job} job */
function consequences({actor, state}) {
  if (actor)
    return "Waiting senders get an error. A later message starts an empty actor, so stop sending first. "
      + "What it has sent or enqueued stays.";
  return (["processed", "dead"].includes(state) ? "" : "It is cancelled first, with its children and without a clean-up. ")
    + "Its children and the jobs that it has enqueued stay stored.";
}

/**
 * @param {import("./mail_actions.js").View} view
 * @param {Job} job
 * @returns {Promise<boolean>} whether it was erased.
 */
export async function erase({queue, status}, job) {
  const {actor, id} = job;
  const name = actor ? `the actor ${actor.key}` : `job ${id}`;
  /** @type {(dryRun: boolean) => Promise<Rows>} */
  const request = (dryRun) => ask("erase", {queue}, {...(actor ? {key: actor.key} : {id}), dry_run: dryRun});
  /** @type {string[]} */
  let items = [];
  const isCounted = await report(status, async () => {
    items = deletedParts(job, await request(true));
    return "";
  });
  if (!isCounted || !await confirmed({
    question: `Erase ${name} of ${queue}?`, effect: "This cannot be undone. It deletes:", items,
    note: consequences(job), label: "Erase for good", isDangerous: true}))
    return false;
  return report(status, async () => `Erased ${name}: ${deletedParts(job, await request(false)).join("; ")}.`);
}
