// The mail, failed messages and timers in the view of one durable actor.

import {messageButtons} from "./mail_actions.js";
import {count, element, moment, span} from "./words.js";

/** @typedef {import("./timeline.js").Message} Message */
/** @typedef {{kind: string, name: string, message: string, due: string, period_seconds: number,
 *   failures: number, error: string}} Timer */

/** @type {Record<string, string>} */
const timerKinds = {timer: "Timer", request: "Time-out of a request", promise: "Time-out of a promise"};

/** @param {string} text */
const note = (text) => element("div", {class: "note"}, text);

/**
 * @param {string} id
 * @param {string} title
 * @param {HTMLElement[]} items
 */
const section = (id, title, items) => [element("h3", {}, title),
  items.length > 0 ? element("ol", {id, class: "timeline"}, ...items) : note("None.")];

/** @param {Timer} timer */
function timerItem({kind, name, message, due, period_seconds: period, failures, error}) {
  const repeats = period > 0 ? `, every ${period < 60 ? `${period} s` : span(period)}` : "";
  return element("li", {"data-key": name || due},
    element("div", {}, element("b", {}, name || timerKinds[kind]),
            element("div", {class: "note"}, "due ", moment(due), repeats)),
    element("div", {}, message && element("pre", {}, message),
            failures > 0 ? element("div", {class: "error"}, `Try ${count(failures)} failed: ${error}`) : ""));
}

/**
 * @param {Message} message
 * @param {HTMLElement[]} buttons
 */
function messageItem({name, message_name: title, value, reason, at, request_key: requestKey}, buttons) {
  return element("li", {"data-key": name},
    element("div", {}, element("b", {}, title || "Unnamed message"), at ? element("div", {class: "note"}, moment(at)) : "",
            note(`number ${name}`), requestKey && note(`request key ${requestKey}`)),
    element("div", {}, element("pre", {}, value), reason && element("div", {class: "error"}, reason),
            element("div", {class: "buttons"}, ...buttons)));
}

/**
 * @param {import("./actor_parts.js").Actor} actor
 * @param {import("./job.js").Details} details
 * @param {import("./mail_actions.js").View} view
 */
export function mailAndTimers(actor, {mail, timers, timer_count: total = 0}, view) {
  /** @param {string} state */
  const items = (state) => (mail?.messages ?? []).filter((message) => message.state === state)
    .map((message) => messageItem(message, messageButtons(view, actor, message)));
  return [
    ...(timers ? section("actor-timers", "Timers", timers.map(timerItem)) : []),
    timers && total > timers.length ? note(`Not listed: ${count(total - timers.length)} more.`) : "",
    timers ? note("Messages of send_later are not listed. They wait in the queue inbox.signals.") : "",
    ...section("actor-aside", "Messages set aside", items("set_aside")),
    ...section("actor-unread", "Unread mail", items("unread")),
    mail?.has_more ? note("There are more messages. inboxctl mail lists them.") : "",
  ];
}
