// One job or actor in a dialog: the payload or state first, then what happened to it.

import {changeJobs, jobActions, sendSignal} from "./actions.js";
import {mailAndTimers} from "./actor_mail.js";
import {ask} from "./ask.js";
import {dangerZone} from "./danger_zone.js";
import {indentJson, progressBar, stateBadge, stateOf, waitWords} from "./job_parts.js";
import {hangingNotice} from "./mail_actions.js";
import {redraw} from "./redraw.js";
import {amendRoute, byId, linkTo, route} from "./route.js";
import {mailList, stepsAsWritten, timeline} from "./timeline.js";
import {count, element, moment, say} from "./words.js";
import {parseStored, withZone} from "./zones.js";

/** @typedef {import("./job_parts.js").Queue} Queue */
/** @typedef {{name: string, role: string, text?: string | null, octets?: string, size?: number}} Column */
/** @typedef {{at: string | null, what: string, why?: string}} HistoryEvent */
/** @typedef {{queue: string, id: string, seen_as: string}} Parent */
/** @typedef {{job: import("./job_parts.js").Job, parent: Parent | null, columns: Column[],
 *   history: HistoryEvent[], steps?: import("./timeline.js").Step[],
 *   timers?: import("./actor_mail.js").Timer[], timer_count?: number, state_version?: number,
 *   awaited_signals: string[], steps_error?: string, mail?: import("./timeline.js").Mail}} Details */

const dialog = /** @type {HTMLDialogElement} */ (byId("job"));
const body = byId("job-body");
const danger = element("section", {id: "danger-zone"});
body.after(danger);

/** @typedef {{queue: Queue, id?: string, key?: string, dead: boolean, readOnly: boolean, queues: string[]}} Shown */

/** @type {Shown | null} */
let shown = null;
/** @type {import("./job_parts.js").Job | null} */
let shownJob = null;
let mayChange = false; // what the dialog shows
let hasChanged = false;

function onChange() {
  hasChanged = true;
  load();
}

/** Takes the erased data off the screen, also if a request for it is still running. */
function showErased() {
  shown &&= {...shown};
  shownJob = null;
  offerActions(null);
  redraw(body, []);
  say(byId("job-error"), "");
  redraw(byId("job-state"), [element("span", {class: "badge"}, "Erased")]);
}

/** @param {Shown} target */
const viewOf = (target) => ({
  queue: target.queue.name, readOnly: target.readOnly, status: byId("job-said"), onChange,
  onErase() {
    hasChanged = true;
    if (target === shown)
      showErased();
  },
});

const buttons = jobActions.filter(({isDangerous}) => !isDangerous).map((action) => {
  const button = element("button", {id: `${action.path}-job`, hidden: true}, action.label);
  button.addEventListener("click", async () => {
    if (shown && shownJob && await changeJobs(action, shown.queue, [shownJob], byId("job-said")))
      onChange();
  });
  byId("job-actions").append(button);
  return {action, button};
});

const signalButton = element("button", {id: "signal-job", hidden: true}, "Send signal");
signalButton.addEventListener("click", async () => {
  if (shown && shownJob && await sendSignal(shown.queue, shownJob, byId("job-said")))
    onChange();
});
byId("job-actions").prepend(signalButton);

/** @param {Column} column */
function notes({octets, size}) {
  const all = [octets === undefined ? "" : "Binary, shown in hexadecimal.",
               size ? `Only the start of ${count(size)} bytes is shown.` : ""];
  return all.some(Boolean) ? element("div", {class: "note"}, all.join(" ")) : "";
}

/**
 * @param {string} title
 * @param {Column | undefined} column
 */
function block(title, column) {
  const text = column?.octets ?? column?.text ?? null;
  if (!column || text === null)
    return [];
  return [element("h3", {}, title),
          element("pre", {class: `role-${column.role}`}, indentJson(text)), notes(column)];
}

const timeRoles = ["created_at", "retry_after", "locked_until", "processed_at"];

/** @param {Column} column */
const columnText = ({role, octets, text}) =>
  text && timeRoles.includes(role) ? withZone(text) : octets ?? text ?? "NULL";

/** @param {Column[]} columns */
function fields(columns) {
  return element("dl", {}, ...columns.flatMap((column) => [
    element("dt", {}, column.name),
    element("dd", {}, element("code", {}, columnText(column)), notes(column))]));
}

/** @param {HistoryEvent} event */
function historyItem({at, what, why}) {
  return element("li", {"data-key": `${at} ${what}`}, element("span", {}, moment(at)),
                 element("span", {}, why ? `${what}: ${why}` : what));
}

/**
 * @param {Parent} parent
 * @param {string[]} queues those that the page can link to.
 */
function parentLine({queue, id, seen_as: seenAs}, queues) {
  const name = queue ? `${queue} ${id}` : `Job ${id}`;
  return element("p", {id: "job-parent"},
    queues.includes(queue) ? element("a", {href: linkTo({queue, job: id})}, name) : name,
    seenAs === "unfinished" ? "" : ` sees this child as ${seenAs}. Only a child's first end counts, unless the parent is redriven with its children.`);
}

/**
 * @param {Details} details
 * @param {string[]} queues
 */
function sections({job, parent, columns, history, steps = [], steps_error: stepsError, mail}, queues) {
  /** @param {string} role */
  const withRole = (role) => columns.find((column) => column.role === role);
  // Without a payload column, the job's own columns are its payload.
  const data = withRole("payload") ? [] : columns.filter(({role}) => role === "data");
  const shownAbove = ["payload", "last_error", "result", "progress", "history"];
  const now = job.processed_at ? parseStored(job.processed_at) : Date.now();
  const hasSucceeded = job.status === "done" || Boolean(withRole("result")?.text);
  const end = job.state === "dead" ? "Became a dead letter" : job.is_cancelled ? "Cancelled" : "Finished";
  history = history.map((event) => event.what === "Finished" ? {...event, what: end} : event);
  steps = stepsAsWritten(steps);
  if (job.is_cancelled)
    steps = steps.map((step) => step.state === "waiting" ? {...step, state: "cancelled"} : step);
  return [
    ...block("Payload", withRole("payload")),
    ...(data.length > 0 ? [element("h3", {}, "Payload"), fields(data)] : []),
    ...(hasSucceeded ? [] : block("Last error", withRole("last_error"))),
    ...(job.progress ? [element("h3", {}, "Progress"), progressBar(job.progress)] : []),
    ...block("Result", withRole("result")),
    ...(hasSucceeded ? block("Earlier error", withRole("last_error")) : []),
    ...(mail ? [element("h3", {}, "Mail"), ...mailList(mail)] : []),
    ...(steps.length > 0 ? [element("h3", {}, "Steps"), timeline(steps, now, queues)] : []),
    ...(parent ? [element("h3", {}, "Parent"), parentLine(parent, queues)] : []),
    ...(stepsError ? [element("p", {class: "alarm"}, `The steps cannot be read: ${stepsError}`)] : []),
    ...(history.length > 0 ? [element("h3", {}, "History"),
      element("ul", {class: "history"}, ...history.map(historyItem))] : []),
    element("h3", {}, "Columns"),
    fields(columns.filter((c) => !shownAbove.includes(c.role) && !data.includes(c))),
  ];
}

/**
 * An actor's steps and columns are internal.
 * @param {import("./actor_parts.js").Actor} actor
 * @param {Details} details
 * @param {import("./mail_actions.js").View} view
 */
function actorSections(actor, details, view) {
  const {columns, history, state_version: version, steps_error: mailError} = details;
  return [
    actor.hanging ? hangingNotice(view, actor.hanging) : "",
    ...block(version ? `State (version ${version})` : "State", columns.find(({role}) => role === "payload")),
    ...block("Last error", columns.find(({role}) => role === "last_error")),
    ...(mailError ? [element("p", {class: "alarm"}, `The mail cannot be read: ${mailError}`)]
                  : mailAndTimers(actor, details, view)),
    element("h3", {}, "History"),
    element("ul", {class: "history"}, ...history.map(historyItem)),
  ];
}

/**
 * @param {string} queue
 * @param {{id?: string, key?: string, dead?: boolean}} target The link prefers the id.
 */
function showName(queue, {id, key, dead}) {
  say(byId("job-name"), `${key ? `Actor ${key}` : `Job ${id}`} of ${queue}`);
  say(byId("job-link"), `Link to this ${key ? "actor" : "job"}`);
  say(signalButton, key ? "Send message" : "Send signal");
  byId("job-link").setAttribute("href", linkTo(id ? {queue, job: id, dead: dead ? "1" : null} : {queue, actor: key}));
}

/**
 * Keeps what the dialog shows, because the user may be reading it.
 * @param {Error} error
 */
function showFailure(error) {
  offerActions(null);
  mayChange = error.cause !== 404;
  if (!shownJob)
    redraw(body, []);
  redraw(byId("job-state"), []);
  say(byId("job-error"), error.message);
}

/** @param {string | null} state null hides all buttons. */
function offerActions(state) {
  mayChange = state !== null && !["processed", "removed", "dead"].includes(state);
  for (const {action, button} of buttons)
    button.hidden = shown?.readOnly || !action.states.includes(state ?? "");
  signalButton.hidden = shown?.readOnly || !shownJob?.has_steps || state === null
    || ["processed", "removed"].includes(state);
  redraw(danger, shown && shownJob && !shown.readOnly && state !== null
    ? dangerZone(viewOf(shown), shown.queue, shownJob) : []);
}

async function load() {
  const wanted = shown;
  if (!wanted)
    return;
  const queue = wanted.queue.name;
  const request = wanted.key ? ask("actor", {queue, key: wanted.key})
    : ask("job", {queue, id: wanted.id, state: wanted.dead ? "dead" : ""});
  /** @type {Details | Error} */
  const details = await request.catch((error) => error);
  if (wanted !== shown)
    return;
  if (details instanceof Error) {
    showFailure(details);
    return;
  }
  say(byId("job-error"), "");
  shownJob = {...details.job, is_child: Boolean(details.parent),
    awaited_signals: details.awaited_signals.filter((name) =>
      !details.steps?.some((step) => step.is_reply && step.name === name)),
    has_received: details.mail?.messages.some(({state}) => state === "received"),
    has_steps: Boolean(details.steps?.length), handles_cancel: details.steps?.some(({kind}) => kind === "cancel")};
  offerActions(stateOf(shownJob));
  redraw(byId("job-state"), [element("span", {}, stateBadge(shownJob, wanted.queue), " ", ...waitWords(shownJob))]);
  const {actor} = shownJob;
  if (actor) // The key of one that has ended may go to another.
    showName(queue, {key: actor.key, id: shownJob.processed_at ? actor.id : undefined});
  redraw(body, actor ? actorSections(actor, details, viewOf(wanted)) : sections(details, wanted.queues));
}

/**
 * Opens or closes the dialog, as the route says.
 * @param {Queue | undefined} queue
 * @param {boolean} readOnly
 * @param {string[]} queues the names of all queues of the page.
 */
export function showJob(queue, readOnly, queues) {
  const {job: id, actor: key, dead} = route();
  if (!queue || !(id || key)) {
    dialog.close();
    return;
  }
  if (shown && shown.id === id && shown.key === key && shown.queue.name === queue.name)
    return;
  shown = {queue, id, key, dead: Boolean(dead), readOnly, queues};
  showName(queue.name, shown);
  shownJob = null;
  say(byId("job-error"), "");
  say(byId("job-said"), "");
  byId("job-state").replaceChildren();
  body.replaceChildren("Loading…");
  offerActions(null);
  if (dialog.open) // The link that had the focus is gone.
    dialog.querySelector("button")?.focus();
  else
    dialog.showModal();
  load();
}

dialog.addEventListener("close", () => {
  if (dialog.open) // A link opened another job before this event arrived.
    return;
  shown = null;
  amendRoute({job: null, actor: null, dead: null});
  if (hasChanged) {
    byId("refresh").click();
    byId(byId("job-list").hidden ? "actor-summary" : "summary").focus();
  }
  hasChanged = false;
});

/** Follows an unfinished job, so that its progress and its end show, and repeats a failed request. */
async function follow() {
  if (mayChange && !document.hidden)
    await load();
  setTimeout(follow, 2000);
}
follow();
