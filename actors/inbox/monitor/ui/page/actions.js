// The changes that the page can make. Each is confirmed first, and reports what
// the server did.

import {ask} from "./ask.js";
import {byId} from "./route.js";
import {count, element, say} from "./words.js";

/** @typedef {import("./job_parts.js").Job} Job */
/** @typedef {import("./job_parts.js").Queue} Queue */

/** @typedef {{name: string, label: string, type?: string}} Field a further choice of the user */

/**
 * @typedef {object} Action
 * @property {string} path
 * @property {string} label
 * @property {string[]} states those in which a job accepts the action.
 * @property {(amount: string) => string} question
 * @property {(queue: Queue, selected: Job[]) => string} effect
 * @property {(selected: Job[]) => Field[]} [fields]
 * @property {(result: any, asked: number, queue: Queue) => string} report
 */

/** @param {number} amount */
const jobs = (amount) => `${count(amount)} ${amount === 1 ? "job" : "jobs"}`;

/**
 * @param {number} amount
 * @param {string} reason
 */
const skipped = (amount, reason) =>
  amount > 0 ? ` Skipped ${jobs(amount)}: ${reason}.` : "";

/** @type {Action[]} */
export const jobActions = [{
  path: "redrive",
  label: "Redrive",
  states: ["dead"],
  question: (amount) => `Redrive ${amount}?`,
  effect: ({name, features}, selected) =>
    `Each returns to ${name}, due now and at its first attempt.`
    + (features.shared_dead_letters
      ? ` These dead letters are shared with ${features.shared_dead_letters}.`
        + ` Check that the selected ones came from ${name}.` : "")
    + (selected.some((job) => job.is_child)
      ? " A child runs again, but its parent still sees it as dead, until you redrive the parent with its children." : ""),
  fields: (selected) => selected.some((job) => job.has_steps) ? [
    {name: "children", label: "Also run its dead children again", type: "checkbox"},
    {name: "from_step", label: "Run again from this step (optional)"},
    ...(selected.some((job) => job.has_received)
      ? [{name: "skip_message", label: "Set the message that it received last aside", type: "checkbox"}] : [])] : [],
  report: ({redriven, kept, why, may_fail_again: unrepaired}, asked, {name}) =>
    `Returned ${jobs(redriven)} to ${name}.` + skipped(kept, why)
    + skipped(asked - redriven - kept, "no longer among the dead letters")
    + (unrepaired ? ` Will probably fail again, because of a dead child, a failed step or a rejected value: ${
      unrepaired.join(", ")}. Open such a job to redrive it with its children, or from a step.` : ""),
}, {
  path: "retry",
  label: "Retry now",
  states: ["delayed"],
  question: (amount) => `Retry ${amount} now?`,
  effect: () => "Each becomes due now, and keeps its count of attempts.",
  report: ({retried, missing}) =>
    `Made ${jobs(retried)} due now.`
    + skipped(missing.length, "no longer delayed, or waiting for children"),
}, {
  path: "wake",
  label: "Wake",
  states: ["waiting"],
  question: (amount) => `Wake ${amount}?`,
  effect: () => "Each replays with the current code, and waits again unless that code finds a signal or a message. No wait ends early.",
  report: ({woken}, asked) =>
    `Woke ${jobs(woken)}.` + skipped(asked - woken, "no longer waiting, or waiting for children"),
}, {
  path: "cancel",
  label: "Cancel",
  states: ["ready", "delayed", "waiting", "in-work"],
  question: (amount) => `Cancel ${amount}?`,
  effect: ({features}) =>
    `Each ${features.keeps_finished ? "ends" : "is deleted"} without another attempt. `
    + "If one is running, its handler is asked to stop. This cannot be undone.",
  fields: (selected) => selected.some((job) => job.handles_cancel)
    ? [{name: "force", label: "Do not let the workflow clean up", type: "checkbox"}] : [],
  report: ({cancelled, running, missing, cleaning_up: cleaningUp, requested, too_late: tooLate,
            unread_messages: unread = 0, completed = 0}) =>
    `Cancelled ${jobs(cancelled.length - completed)}.` + skipped(missing.length + completed, "already finished")
    + (cleaningUp?.length > 0 ? ` Cleaning up first: ${cleaningUp.join(", ")}.` : "")
    + (requested ? ` Not received yet, so they may still finish: ${requested.join(", ")}.` : "")
    + (tooLate ? ` Ended without a clean-up: ${tooLate.join(", ")}.` : "")
    + (unread > 0 ? ` Unread messages that will not be handled: ${count(unread)}.` : "")
    + (running.length > 0 ? ` Still running after 10 s: ${running.join(", ")}.` : ""),
}];

const dialog = /** @type {HTMLDialogElement} */ (byId("confirm"));

/**
 * @param {{question: string, effect: string, label: string, ids?: string[], fields?: Field[]}} texts
 * @returns {Promise<Record<string, any> | null>} the fields that were set; null if the user declined.
 */
function confirmed({question, effect, label, ids = [], fields = []}) {
  const inputs = fields.map(({name, type = "text"}) =>
    /** @type {HTMLInputElement} */ (element("input", {name, type})));
  byId("confirm-fields").replaceChildren(...inputs.map((input, i) => input.type === "checkbox"
    ? element("label", {}, input, " ", fields[i].label) : element("label", {}, fields[i].label, input)));
  const chosen = () => Object.fromEntries(inputs
    .map((input) => [input.name, input.type === "checkbox" ? input.checked : input.value])
    .filter(([, given]) => given));
  const more = ids.length > 10 ? ` and ${count(ids.length - 10)} more` : "";
  say(byId("confirm-question"), question);
  say(byId("confirm-effect"), effect);
  say(byId("confirm-ids"), ids.length > 0 ? `Ids: ${ids.slice(0, 10).join(", ")}${more}` : "");
  say(byId("confirm-yes"), label);
  dialog.returnValue = "";
  dialog.showModal();
  return new Promise((resolve) => dialog.addEventListener(
    "close", () => resolve(dialog.returnValue === "yes" ? chosen() : null), {once: true}));
}

/**
 * Shows the result of `change`, or its error, and moves the focus there.
 * @param {HTMLElement} status
 * @param {() => Promise<string>} change
 */
async function report(status, change) {
  status.className = "status";
  say(status, "Working…");
  status.focus();
  try {
    say(status, await change());
  } catch (error) {
    status.className = "alarm";
    say(status, /** @type {Error} */ (error).message);
  }
}

/**
 * @param {Action} action
 * @param {Queue} queue
 * @param {Job[]} selected
 * @param {HTMLElement} status
 * @returns {Promise<boolean>} false if the user declined.
 */
export async function changeJobs(action, queue, selected, status) {
  const ids = selected.map((job) => job.id);
  const amount = jobs(ids.length);
  const question = action.question(amount);
  const options = await confirmed({question, effect: action.effect(queue, selected),
                                   label: question.slice(0, -1), ids, fields: action.fields?.(selected)});
  if (!options)
    return false;
  await report(status, async () =>
    action.report(await ask(action.path, {queue: queue.name}, {ids, ...options}), ids.length, queue));
  return true;
}

/** @type {Record<string, string>} */
const signalReports = {
  delivered: "Delivered. The workflow is due now.",
  stored: "Stored. The workflow is not waiting for this name now.",
  duplicate: "Not sent: the job already has this signal.",
  too_late: "Not sent: the wait has timed out, or the job has finished.",
};

/**
 * @param {Queue} queue
 * @param {string} id
 * @param {HTMLElement} status
 * @returns {Promise<boolean>} false if the user declined.
 */
export async function sendSignal(queue, id, status) {
  const given = await confirmed({
    question: `Send a signal to job ${id}?`, effect: "This cannot be undone.", label: "Send",
    fields: [{name: "name", label: "Name"}, {name: "value", label: "Value as JSON (optional)"},
             {name: "message", label: "It is a message, and the name is its topic", type: "checkbox"}]});
  if (given)
    await report(status, async () => {
      const value = given.value ?? "null";
      JSON.parse(value); // only checks it: the text is sent, so that large numbers stay exact
      const address = JSON.stringify({id, [given.message ? "topic" : "signal"]: given.name ?? ""});
      const {result} = await ask("signal", {queue: queue.name}, `${address.slice(0, -1)},"value":${value}}`);
      return signalReports[result];
    });
  return given !== null;
}

/**
 * Pauses a queue that is shown as running, or resumes one shown as paused.
 * @param {Queue} queue
 * @param {HTMLElement} status
 */
export async function togglePause({name, paused}, status) {
  const [path, label, state] = paused ? ["resume", "Resume", "running"]
                                      : ["pause", "Pause", "paused"];
  const effect = paused ? "Workers in all processes claim its jobs again."
    : "No process claims its jobs until you resume it. Running jobs finish.";
  if (await confirmed({question: `${label} ${name}?`, effect, label: `${label} queue`}))
    await report(status, async () => {
      const {changed} = await ask(path, {queue: name}, {});
      return changed ? `${label}d ${name}.` : `${name} was already ${state}.`;
    });
}
