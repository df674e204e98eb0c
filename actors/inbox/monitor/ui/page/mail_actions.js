// The changes that the page can make to the mail of durable actors.

import {confirmed, report} from "./actions.js";
import {actorLink} from "./actor_parts.js";
import {ask} from "./ask.js";
import {button, counted, element, span} from "./words.js";

/** @typedef {import("./actor_parts.js").Hanging} Hanging */

/**
 * @typedef {object} View the part of the page that offers an action.
 * @property {string} queue
 * @property {boolean} readOnly
 * @property {HTMLElement} status shows the result.
 * @property {() => void} onChange
 */

/**
 * @param {View} view
 * @param {import("./actions.js").Confirmation} texts
 * @param {() => Promise<string>} change
 */
async function changeMail({status, onChange}, texts, change) {
  if (!await confirmed(texts))
    return;
  await report(status, change);
  onChange();
}

/**
 * @param {View} view
 * @param {Hanging} message
 */
function setHangingAside(view, {key, name}) {
  return changeMail(view, {
    question: `Set the message "${name}" of ${key} aside?`, label: "Set aside",
    effect: "The actor keeps its state, and goes on as soon as a worker is free. The handler can no longer "
      + "commit, and a waiting sender gets an error. A repeating timer rests for an hour instead.",
  }, async () => {
    const taken = await ask("set-aside-hanging", {queue: view.queue}, {key});
    return `Set the message "${taken.name}" of ${key} aside. To free its worker, restart the process on ${taken.process}.`;
  });
}

/**
 * @param {View} view
 * @param {Hanging} message
 */
export function hangingNotice(view, message) {
  const {key, name, running_seconds: seconds, process, is_abandoned: isAbandoned} = message;
  const trouble = isAbandoned ? `can no longer commit, but still blocks a worker. Restart the process on ${process}.`
    : `has been running for ${span(seconds)} on ${process}.`;
  return element("div", {class: `alarm title hanging${isAbandoned ? " lags" : ""}`, "data-key": key},
    element("span", {}, `The message "${name}" of `, key ? actorLink(view.queue, key) : "an erased actor", ` ${trouble}`),
    view.readOnly || isAbandoned ? "" : button({}, "Set aside", () => setHangingAside(view, message)));
}

/** @param {{kept: number, why: string}} result */
const keptNote = ({kept, why}) => kept > 0 ? ` ${counted(kept, "message")} cannot be resent: ${why}.` : "";

/**
 * Counts first, so that the confirmation has the number of messages.
 * @param {View} view
 * @param {{error: string} | {pattern: string, last_number: string}} selection
 * @param {string} effect
 */
async function resendSelected(view, selection, effect) {
  const resend = (dryRun = false) => ask("resend-all", {queue: view.queue}, {...selection, dry_run: dryRun});
  let plan = {resent: 0, kept: 0, why: ""};
  await report(view.status, async () => {
    plan = await resend(true);
    return plan.resent > 0 ? "" : keptNote(plan) || "No message was set aside with that error.";
  });
  if (plan.resent === 0)
    return;
  const label = `Resend ${counted(plan.resent, "message")}`;
  await changeMail(view, {question: `${label}?`, label, effect: effect + keptNote(plan)}, async () => {
    const done = await resend();
    return `Resent ${counted(done.resent, "message")}.${keptNote(done)}`
      + (done.timed_out ? " The action stopped at its time limit. Repeat it for the rest." : "");
  });
}

/**
 * @param {View} view
 * @param {string} error a part of it.
 */
export const resendAll = (view, error) => resendSelected(view, {error},
  `Each message whose error contains "${error}" returns to the end of its actor's mailbox.`);

/**
 * Resends the messages that the group has counted, and none that failed later.
 * @param {View} view
 * @param {import("./failure_rows.js").Failure} group
 * @param {string} title
 */
export const resendGroup = (view, {pattern, last_number: last, is_mixed: isMixed}, title) =>
  resendSelected(view, {pattern, last_number: last},
    `Each message with the error "${title}" returns to the end of its actor's mailbox.`
    + (isMixed ? " # stands for any id or number." : ""));

const messageActions = [{
  path: "set-aside", label: "Set aside", state: "unread", done: "Set the message aside.",
  effect: "The actor skips it until you resend it. A waiting sender gets an error.",
}, {
  path: "resend", label: "Resend", state: "set_aside", done: "Resent the message.",
  effect: "It returns to the end of the mailbox. If its sender was told of the failure, check that it has not undone its part.",
}, {
  path: "discard", label: "Discard", state: "set_aside", done: "Discarded the message.",
  effect: "This deletes the message and its error. The actor never handles it. This cannot be undone.",
  isDangerous: true,
}];

/**
 * @param {View} view
 * @param {import("./actor_parts.js").Actor} actor
 * @param {import("./timeline.js").Message} message
 */
export function messageButtons(view, {id, key}, {state, name: number, message_name: name}) {
  const title = name ? `"${name}"` : number;
  return messageActions.filter((action) => !view.readOnly && action.state === state)
    .map(({path, label, effect, done, isDangerous}) => button({class: isDangerous ? `${path} danger` : path}, label, () =>
      changeMail(view, {question: `${label} message ${title} of ${key}?`, effect, label, isDangerous,
                        note: name && `Number: ${number}`},
                 () => ask(path, {queue: view.queue}, {id, number}).then(() => done))));
}
