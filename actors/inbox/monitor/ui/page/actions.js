// The changes that the page can make. Each is confirmed first, and reports what
// the server did.

import {ask} from "./ask.js";
import {parseJson} from "./job_parts.js";
import {byId} from "./route.js";
import {count, counted, element, say} from "./words.js";

/** @typedef {import("./job_parts.js").Job} Job */
/** @typedef {import("./job_parts.js").Queue} Queue */
/** @typedef {Partial<Job> & {id: string}} Target a job that an action changes */

/**
 * @typedef {object} Field a further choice of the user
 * @property {string} name
 * @property {string} label
 * @property {string} [type]
 * @property {boolean} [checked]
 * @property {string[]} [choices] suggested texts; a single one is filled in.
 */

/**
 * @typedef {object} Action
 * @property {string} path
 * @property {string} label
 * @property {string[]} states those in which a job accepts the action.
 * @property {boolean} [isDangerous]
 * @property {(amount: string, noun: string) => string} question
 * @property {(queue: Queue, selected: Target[]) => string} effect
 * @property {(selected: Target[]) => Field[]} [fields]
 * @property {(result: any, asked: number, queue: Queue, noun: string) => string} report
 */

/** @param {number} amount */
const jobs = (amount) => counted(amount, "job");

/**
 * @param {number} amount
 * @param {string} reason
 */
const skipped = (amount, reason) =>
  amount > 0 ? ` Skipped ${jobs(amount)}: ${reason}.` : "";

/** @param {string[]} ids */
const someIds = (ids) =>
  ids.slice(0, 10).join(", ") + (ids.length > 10 ? ` and ${count(ids.length - 10)} more` : "");

/** @param {Target[]} selected */
const actorsAmong = (selected) => selected.filter((job) => job.is_actor).length;

/** @param {Target[]} targets */
function namesOf(targets) {
  const keys = targets.flatMap(({actor}) => actor ? [actor.key] : []);
  const ids = targets.flatMap(({actor, id}) => actor ? [] : [id]);
  return [keys.length > 0 && `Actors: ${someIds(keys)}`, ids.length > 0 && `Ids: ${someIds(ids)}`]
    .filter(Boolean).join(". ");
}

/** @param {number} actors */
const removalWarning = (actors) =>
  `This removes the state of ${count(actors)} durable ${actors === 1 ? "actor" : "actors"}: `
  + "timers stop, waiting senders get an error, and the next message starts an empty one. Until then, and until the job is pruned, Redrive restores it.";

/** @type {Action} */
export const cancelAction = {
  path: "cancel",
  label: "Cancel",
  states: ["ready", "delayed", "waiting", "in-work"],
  isDangerous: true,
  question: (amount, noun) => `${noun === "actor" ? "Remove" : "Cancel"} ${amount}?`,
  effect: ({features}, selected) => actorsAmong(selected) === selected.length ? removalWarning(selected.length)
    : `Each ${features.keeps_finished ? "ends" : "is deleted"} without another attempt. `
    + "If one is running, its handler may be asked to stop. "
    + (actorsAmong(selected) > 0 ? removalWarning(actorsAmong(selected)) : "This cannot be undone."),
  fields: (selected) => selected.some((job) => job.handles_cancel)
    ? [{name: "force", label: "Do not let the workflow clean up", type: "checkbox"}] : [],
  report: ({cancelled, running, missing, cleaning_up: cleaningUp, requested, too_late: tooLate, rejected, why,
            unread_messages: unread = 0, completed = 0, actors_kept: actorsKept = 0}, _asked, _queue, noun) =>
    `${noun === "actor" ? "Removed" : "Cancelled"} ${counted(cancelled.length - completed, noun)}.`
    + skipped(missing.length + completed, "finished or started meanwhile")
    + skipped(actorsKept, "a search does not remove actors")
    + (cleaningUp?.length > 0 ? ` Cleaning up first: ${someIds(cleaningUp)}.` : "")
    + (requested ? ` Not received yet, so they may still finish: ${someIds(requested)}.` : "")
    + (tooLate ? ` Ended without a clean-up: ${someIds(tooLate)}.` : "")
    + (rejected ? ` Rejected by the database: ${someIds(rejected)} (${why}).` : "")
    + (unread > 0 ? ` Unread messages that will not be handled: ${count(unread)}.` : "")
    + (running.length > 0 ? ` Still running after 10 s: ${someIds(running)}.` : ""),
};

/** @type {Action[]} */
export const jobActions = [{
  path: "redrive",
  label: "Redrive",
  states: ["dead", "removed"],
  question: (amount) => `Redrive ${amount}?`,
  effect: ({name, features}, selected) =>
    `Each returns to ${name}, due now and at its first attempt.`
    + (actorsAmong(selected) > 0 ? " A durable actor gets its state back, unless its key is in use again." : "")
    + (features.shared_dead_letters
      ? ` These dead letters are shared with ${features.shared_dead_letters}.`
        + ` Check that the selected ones came from ${name}.` : "")
    + (selected.some((job) => job.is_child)
      ? " A child runs again, but its parent still sees it as dead, until you redrive the parent with its children." : ""),
  fields: (selected) => selected.some((job) => job.has_steps && !job.actor) ? [
    {name: "children", label: "Also run its dead children again", type: "checkbox"},
    {name: "from_step", label: "Run again from this step (optional)"},
    ...(selected.some((job) => job.has_received)
      ? [{name: "skip_message", label: "Set the message that it received last aside", type: "checkbox"}] : [])] : [],
  report: ({redriven, kept, why, may_fail_again: unrepaired}, asked, {name}, noun) =>
    `Returned ${counted(redriven, noun)} to ${name}.` + skipped(kept, why)
    + skipped(asked - redriven - kept, "no longer among the dead letters")
    + (unrepaired ? ` Will probably fail again, because of a dead child, a failed step or a rejected value: ${
      someIds(unrepaired)}. Open such a job to redrive it with its children, or from a step.` : ""),
}, {
  path: "retry",
  label: "Retry now",
  states: ["delayed"],
  question: (amount) => `Retry ${amount} now?`,
  effect: () => "Each becomes due now, and keeps its count of attempts.",
  report: ({retried, missing, kept = 0, why}, _asked, _queue, noun) =>
    `Made ${counted(retried, noun)} due now.` + skipped(kept, why)
    + skipped(missing.length, "no longer delayed, or waiting for children"),
}, {
  path: "wake",
  label: "Wake",
  states: ["waiting"],
  question: (amount) => `Wake ${amount}?`,
  effect: () => "Each replays with the current code, and waits again unless that code finds a signal or a message. No wait ends early.",
  report: ({woken, kept = 0, why}, asked, _queue, noun) =>
    `Woke ${counted(woken, noun)}.` + skipped(kept, why)
    + skipped(asked - woken - kept, "no longer waiting, or waiting for children"),
}, cancelAction];

const dialog = /** @type {HTMLDialogElement} */ (byId("confirm"));

/** @param {Field} field */
function fieldElement({name, label, type = "text", checked = false, choices = []}) {
  if (type === "checkbox")
    return element("label", {}, element("input", {name, type, checked}), " ", label);
  const list = `${name}-choices`;
  return element("label", {}, label,
    element("input", {name, list, autocomplete: "off", value: choices.length === 1 && choices[0],
                      placeholder: choices.join(", ")}),
    element("datalist", {id: list}, ...choices.map((value) => element("option", {value}))));
}

/**
 * @typedef {object} Confirmation
 * @property {string} question
 * @property {string} effect
 * @property {string} label of the button that confirms.
 * @property {boolean} [isDangerous]
 * @property {string[]} [items] a list that continues `effect`.
 * @property {string} [note] follows that list.
 * @property {Target[]} [targets]
 * @property {Field[]} [fields]
 * @property {(given: Record<string, any>) => string} [check] An error keeps the dialog open.
 */

/**
 * @param {Confirmation} texts
 * @returns {Promise<Record<string, any> | null>} the fields that were set; null if the user declined.
 */
export function confirmed({question, effect, label, isDangerous = false, items = [], note = "",
                           targets = [], fields = [], check = () => ""}) {
  byId("confirm-fields").replaceChildren(
    items.length > 0 ? element("ul", {}, ...items.map((item) => element("li", {}, item))) : "",
    note && element("p", {class: "note"}, note), ...fields.map(fieldElement));
  byId("confirm-yes").className = isDangerous ? "danger" : "primary";
  const inputs = [...dialog.querySelectorAll("input")];
  const chosen = () => Object.fromEntries(inputs
    .map((input) => [input.name, input.type === "checkbox" ? input.checked : input.value])
    .filter(([, given]) => given));
  byId("confirm-yes").onclick = (event) => {
    const error = check(chosen());
    say(byId("confirm-error"), error);
    if (error)
      event.preventDefault();
  };
  say(byId("confirm-error"), "");
  say(byId("confirm-question"), question);
  say(byId("confirm-effect"), effect);
  say(byId("confirm-ids"), namesOf(targets));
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
 * @returns {Promise<boolean>} whether it succeeded.
 */
export async function report(status, change) {
  status.className = "status";
  say(status, "Working…");
  status.focus();
  try {
    say(status, await change());
    return true;
  } catch (error) {
    status.className = "alarm";
    say(status, /** @type {Error} */ (error).message);
    return false;
  }
}

/** As many as a redrive changes in one transaction. */
const idsPerRequest = 200;

/**
 * Adds counts, joins lists, and keeps the first reason.
 * @param {Record<string, any>} total
 * @param {Record<string, any>} result
 */
function addResult(total, result) {
  for (const [key, value] of Object.entries(result))
    if (Array.isArray(value))
      (total[key] ??= []).push(...value);
    else
      total[key] = typeof value === "number" ? (total[key] ?? 0) + value : total[key] || value;
}

/** What --with-others is to inboxctl redrive. */
const sharingConsent = {
  fields: [{name: "with_others", label: "Include the jobs of other queues", type: "checkbox"}],
  check: (/** @type {Record<string, any>} */ given) => given.with_others ? ""
    : "A search cannot tell the queues apart. Tick the box, or go back and select the jobs.",
};

/**
 * @param {Action} action
 * @param {Queue} queue
 * @param {Target[]} selected
 * @param {HTMLElement} status
 * @param {{in_bulk?: boolean}} settings further fields of each request.
 * @returns {Promise<boolean>} false if the user declined.
 */
export async function changeJobs(action, queue, selected, status, settings = {}) {
  const ids = selected.map((job) => job.id);
  const noun = actorsAmong(selected) === ids.length ? "actor" : "job";
  const amount = counted(ids.length, noun);
  const question = action.question(amount, noun);
  const isShared = settings.in_bulk && action.path === "redrive" && queue.features.shared_dead_letters;
  const options = await confirmed({question, effect: action.effect(queue, selected), isDangerous: action.isDangerous,
                                   label: question.slice(0, -1), targets: selected, fields: action.fields?.(selected),
                                   ...(isShared ? sharingConsent : {})});
  if (!options)
    return false;
  await report(status, async () => {
    const total = {};
    for (let done = 0; done < ids.length; done += idsPerRequest) {
      if (done > 0)
        say(status, `Working: ${count(done)} of ${amount}. To stop, reload the page.`);
      const body = {ids: ids.slice(done, done + idsPerRequest), ...options, ...settings};
      addResult(total, await ask(action.path, {queue: queue.name}, body).catch((error) => {
        throw done === 0 ? error
          : new Error(`${action.report(total, done, queue, noun)} Then a request failed: ${error.message}`);
      }));
    }
    return action.report(total, ids.length, queue, noun);
  });
  return true;
}

/** @type {Record<string, string>} */
const signalReports = {
  delivered: "Delivered. The workflow is due now.",
  stored: "Stored. The workflow is not waiting for this name now.",
  duplicate: "Not sent: the job already has this signal.",
  too_late: "Not sent: the wait has timed out, or the job has finished.",
};

/** @param {Record<string, any>} given */
function checkSignal({name, value = "null"}) {
  if (!name)
    return "Enter the name of the signal.";
  return parseJson(value) !== undefined ? ""
    : 'The value is not JSON. Put text in double quotes, as in "ada" or {"name": "ada"}.';
}

/** @param {string} key */
const actorMessageForm = (key) => ({
  question: `Send a message to ${key}?`,
  fields: [{name: "value", label: 'Its name and fields as JSON, such as {"deposit": {"cents": 5}}'}],
  check: (/** @type {Record<string, any>} */ {value = ""}) => {
    const message = parseJson(value);
    return value.trim().startsWith("{") && Object.keys(message ?? {}).length === 1 ? ""
      : "Write a JSON object with one member, which has the name of the message.";
  },
});

/**
 * @param {Queue} queue
 * @param {Job} job
 * @param {HTMLElement} status
 * @returns {Promise<boolean>} false if the user declined.
 */
export async function sendSignal(queue, {id, actor, wait, awaited_signals: awaited}, status) {
  const given = await confirmed({
    question: `Send a signal to job ${id}?`, effect: "This cannot be undone.", label: "Send",
    check: checkSignal,
    fields: [{name: "name", label: "Name", choices: wait?.topic ? [wait.topic] : awaited},
             {name: "value", label: "Value as JSON (optional)"},
             {name: "message", label: "It is a message, and the name is its topic", type: "checkbox",
              checked: Boolean(wait?.topic)}],
    ...(actor && actorMessageForm(actor.key))});
  if (given)
    await report(status, async () => {
      const value = given.value ?? "null"; // sent as text, so that large numbers stay exact
      const address = JSON.stringify(actor ? {id, topic: "call"} : {id, [given.message ? "topic" : "signal"]: given.name});
      const {result} = await ask("signal", {queue: queue.name}, `${address.slice(0, -1)},"value":${value}}`);
      return actor && result !== "too_late" ? "Sent." : signalReports[result];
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
