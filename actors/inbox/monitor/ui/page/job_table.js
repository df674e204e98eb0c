// The table of one page of jobs, with its selection and the buttons for it.

import {changeJobs, jobActions} from "./actions.js";
import {jobLink, progressBar, stateBadge, stateOf, waitWords} from "./job_parts.js";
import {redraw} from "./redraw.js";
import {byId} from "./route.js";
import {element, moment, say} from "./words.js";

/** @typedef {import("./job_parts.js").Job} Job */
/** @typedef {import("./job_parts.js").Queue} Queue */

const selectAll = /** @type {HTMLInputElement} */ (byId("select-all"));

/** @type {{job: Job, box: HTMLInputElement}[]} the jobs that accept an action. */
let selectable = [];
/** @type {Queue} */
let shownQueue;

/** @param {import("./actions.js").Action} action */
function selectedJobs({states}) {
  return selectable.filter(({job, box}) => box.checked && states.includes(stateOf(job)))
    .map(({job}) => job);
}

const buttons = jobActions.map((action) => {
  /** @type {HTMLButtonElement} */
  const button = element("button", {id: `${action.path}-selected`, hidden: true});
  button.addEventListener("click", async () => {
    if (await changeJobs(action, shownQueue, selectedJobs(action), byId("said"))) {
      selectEach(false);
      byId("refresh").click();
    }
  });
  byId("actions").append(button);
  return {action, button};
});

function showSelection() {
  const selected = selectable.filter(({box}) => box.checked).length;
  byId("select-all-label").hidden = selectable.length === 0;
  selectAll.checked = selected > 0 && selected === selectable.length;
  selectAll.indeterminate = selected > 0 && !selectAll.checked;
  for (const {action, button} of buttons) {
    const amount = selectedJobs(action).length;
    button.hidden = !selectable.some(({job}) => action.states.includes(stateOf(job)));
    button.disabled = amount === 0;
    const label = action.path === "cancel" && selectable.every(({job}) => job.is_actor) ? "Remove" : action.label;
    say(button, amount > 0 ? `${label} (${amount})` : label);
  }
}

/** @param {boolean} checked */
function selectEach(checked) {
  for (const {box} of selectable)
    box.checked = checked;
  showSelection();
}

selectAll.addEventListener("change", () => selectEach(selectAll.checked));
byId("job-rows").addEventListener("change", showSelection);

/** @param {Job} job */
function checkbox(job) {
  if (!jobActions.some(({states}) => states.includes(stateOf(job))))
    return "";
  return element("input", {type: "checkbox", value: job.id,
                           "aria-label": job.actor ? `Select actor ${job.actor.key}` : `Select job ${job.id}`});
}

/** @param {Job} job */
export function contents(job) {
  const keys = job.actor ? "" : [job.unique_key, job.partition_key].filter(Boolean).join(", ");
  const payload = job.payload_is_binary ? `0x${job.payload}` : job.payload;
  return [
    element("code", {class: "preview"}, payload || "–"),
    keys ? element("div", {class: "note preview"}, `key ${keys}`) : "",
    job.last_error ? element("div", {class: "error preview"}, job.last_error) : "",
    job.progress && job.state !== "processed" ? progressBar(job.progress) : "",
  ];
}

/**
 * The time that a search compares, or what the job waits for.
 * @param {Job} job
 */
function timeOf(job) {
  if (job.wait || (job.actor && !job.processed_at))
    return [element("span", {class: "note wait"}, ...waitWords(job))];
  const [label, time] = job.processed_at ? ["finished", job.processed_at]
    : job.retry_after ? ["due", job.retry_after] : ["added", job.created_at];
  return time ? [element("span", {class: "note"}, `${label} `), moment(time)] : ["–"];
}

/**
 * @param {Job} job
 * @param {boolean} readOnly
 */
function tableRow(job, readOnly) {
  // A dead letter in a separate table may have the id of another job.
  return element("tr", {"data-key": `${job.state === "dead"} ${job.id}`},
    element("td", {class: "select"}, readOnly ? "" : checkbox(job)),
    element("th", {scope: "row", class: "id"},
            element("a", {href: jobLink(job, shownQueue)}, job.actor?.key ?? job.id)),
    element("td", {class: "state"}, stateBadge(job, shownQueue)),
    element("td", {class: "contents"}, ...contents(job)),
    element("td", {class: "attempts number"}, job.actor ? "–" : job.attempts_made ?? "–"),
    element("td", {class: "time"}, ...timeOf(job)));
}

/**
 * Updates the table. A job that stays in it stays selected.
 * @param {Job[]} jobs
 * @param {Queue} queue
 * @param {boolean} readOnly
 */
export function showJobs(jobs, queue, readOnly) {
  shownQueue = queue;
  const body = byId("job-rows");
  redraw(body, jobs.map((job) => tableRow(job, readOnly)));
  selectable = jobs.flatMap((job, at) => {
    const box = body.children[at].querySelector("input");
    return box ? [{job, box}] : [];
  });
  const titles = jobs.some((job) => job.actor) ? ["Key", "Status", "State and last error"]
    : ["Id", "State", "Payload and last error"];
  titles.forEach((title, at) => say(byId("rows").querySelectorAll("th")[at], title));
  byId("rows").hidden = jobs.length === 0;
  showSelection();
}
