// The messages that were set aside, in groups of one error.

import {actorLink, cardTable} from "./actor_parts.js";
import {resendGroup} from "./mail_actions.js";
import {button, count, element} from "./words.js";

/**
 * @typedef {object} Failure the messages whose errors differ only in ids and numbers.
 * @property {string} reason the error of one of them.
 * @property {string} key the actor of that message.
 * @property {string} pattern the error, with # for each id and number.
 * @property {boolean} is_mixed whether the errors differ.
 * @property {number} messages
 * @property {string} last_number
 */

/** @typedef {{failures: Failure[], set_aside: number}} Failures */

const longestReason = 500;

/**
 * @param {import("./mail_actions.js").View} view
 * @param {Failure} failure
 */
function failureRow(view, failure) {
  const {reason, pattern, is_mixed: isMixed, messages, key} = failure;
  const example = [...reason].slice(0, longestReason).join("");
  const title = isMixed ? pattern : example;
  return {key: pattern, cells: [
    element("div", {}, element("span", {class: "error"}, title),
            isMixed ? element("div", {class: "note"}, `Such as: ${example}`) : ""),
    count(messages), key && actorLink(view.queue, key),
    view.readOnly ? "" : button({}, "Resend all", () => resendGroup(view, failure, title))]};
}

/**
 * The largest groups, and the number of the other messages; nothing without messages.
 * @param {import("./mail_actions.js").View} view
 * @param {Failures} found
 */
export function failureTable(view, {failures, set_aside: total}) {
  if (failures.length === 0)
    return "";
  const rest = failures.reduce((left, {messages}) => left - messages, total);
  return element("div", {},
    cardTable(["Error", "Messages", "Example", ""], failures.map((failure) => failureRow(view, failure))),
    rest > 0 ? element("p", {id: "failure-rest", class: "note"},
      `Not listed: ${count(rest)} more of ${count(total)} messages. The table shows the 20 most frequent errors`
      + `${total > 10000 ? " among the first 10,000" : ""}.`) : "");
}
