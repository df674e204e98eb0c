// The steps of a workflow on one time axis, with their results and children, and its mail.

import {indentJson} from "./job_parts.js";
import {linkTo} from "./route.js";
import {count, element, moment, span} from "./words.js";

/**
 * @typedef {{queue: string, id: string, state: string, result: string}} Child
 */

/**
 * @typedef {object} Step
 * @property {string} name
 * @property {string} kind such as step, sleep, signal, message or children.
 * @property {string} state such as waiting, done, stored, timed_out, failed or cancelled.
 * @property {string | null} started_at null for the children of a plain job.
 * @property {string | null} due_at
 * @property {string | null} ended_at
 * @property {string | null} result
 * @property {number} child_count
 * @property {{state: string, count: number}[]} children_by_state
 * @property {Child[]} children some of them, failed ones first.
 * @property {Partial<Step>} [ask] for a request to an actor: the request and its reply as one step.
 * @property {string} [asked_actor]
 * @property {boolean} is_reply whether another step's `ask` includes it.
 */

/**
 * One step for each `s.ask`, which is stored as two.
 * @param {Step[]} steps
 * @returns {Step[]}
 */
export const stepsAsWritten = (steps) => steps.filter((step) => !step.is_reply)
  .map((step) => step.ask ? {...step, ...step.ask, kind: "ask"} : step);

/** @param {number} milliseconds */
function elapsed(milliseconds) {
  return milliseconds < 1000 ? `${Math.round(milliseconds)} ms` : span(milliseconds / 1000);
}

/**
 * @param {Child} child
 * @param {string[]} queues those that the page shows.
 */
function childItem({queue, id, state, result}, queues) {
  const name = `${queue} ${id}`;
  return element("li", {"data-key": name},
    queues.includes(queue) ? element("a", {href: linkTo({queue, job: id})}, name) : name,
    " ", element("span", {class: `badge child-${state}`}, state),
    result ? element("code", {class: "preview"}, result) : "");
}

/** @param {Step} step */
function hasFailedChildren({children_by_state: counts}) {
  return counts.some(({state}) => state !== "done" && state !== "unfinished");
}

/**
 * @param {Step} step
 * @param {string[]} queues
 */
function details(step, queues) {
  const {result, child_count: total, children_by_state: counts, children} = step;
  if (total === 0 && (result === null || result === "null"))
    return "";
  if (step.ask && step.state === "failed")
    return element("div", {class: "error"}, result ?? "");
  if (total === 0)
    return element("details", {}, element("summary", {}, step.ask ? "Reply" : "Result"),
                   element("pre", {}, indentJson(result ?? "")));
  const more = total - children.length;
  return element("details", {},
    element("summary", {class: hasFailedChildren(step) && "error"},
            `Children: ${counts.map((some) => `${count(some.count)} ${some.state}`).join(", ")}`),
    element("ul", {}, ...children.map((child) => childItem(child, queues))),
    more > 0 ? element("div", {class: "note"}, `Not listed: ${count(more)} more.`) : "");
}

/**
 * @param {Step[]} steps in the order of their start; at least one.
 * @param {number} now the end of steps that still wait, in milliseconds.
 * @param {string[]} queues those that the page can link to.
 */
export function timeline(steps, now, queues) {
  const starts = steps.map((step) => step.started_at ? Date.parse(step.started_at) : now);
  const ends = steps.map((step, i) =>
    Math.max(starts[i], step.ended_at ? Date.parse(step.ended_at) : now));
  const first = Math.min(...starts);
  const length = Math.max(Math.max(...ends) - first, 1);
  return element("ol", {class: "timeline"}, ...steps.map((step, i) => {
    const failed = step.state === "failed" || hasFailedChildren(step) ? " failed" : "";
    const bar = element("span", {class: `bar step-${step.state} kind-${step.kind}${failed}`});
    // The policy of the page forbids style attributes, but not these properties.
    bar.style.marginLeft = `${99 * (starts[i] - first) / length}%`;
    bar.style.width = `${Math.max(99 * (ends[i] - starts[i]) / length, 1)}%`;
    const due = step.state === "waiting" && step.due_at
      ? [step.kind === "sleep" ? ", ends " : ", times out ", moment(step.due_at)] : [];
    const took = step.started_at && step.state !== "stored" ? `, ${elapsed(ends[i] - starts[i])}` : "";
    const track = element("div", {class: "track", "aria-hidden": "true"}, bar);
    const kind = step.ask ? `ask ${step.asked_actor}` : step.kind;
    return element("li", {"data-key": `${step.kind} ${step.name}`},
      element("div", {}, element("b", {}, step.name), element("div", {class: "note"},
        `${kind}, ${step.state.replace("_", " ")}${took}`, ...due)),
      element("div", {}, step.started_at ? track : "", details(step, queues)));
  }));
}

/** @typedef {{state: string, name: string, topic: string, value: string, reason: string,
 *   at: string | null, request_key: string, message_name: string}} Message
 * `name` is its number, or the step that has received it. */
/** @typedef {{messages: Message[], has_more: boolean}} Mail */

/** @param {Mail} mail */
export function mailList({messages, has_more: hasMore}) {
  const items = messages.map(({state, name, topic, value, reason}) => element("li", {"data-key": name},
    element("div", {}, element("b", {}, topic || name),
            element("div", {class: "note"}, state.replace("_", " "), topic ? `, number ${name}` : "")),
    element("div", {}, element("pre", {}, value), reason ? element("div", {class: "error"}, reason) : "")));
  return [element("ol", {id: "job-mail", class: "timeline"}, ...items),
          hasMore ? element("div", {class: "note"}, "There are more. inboxctl mail lists them.") : ""];
}
