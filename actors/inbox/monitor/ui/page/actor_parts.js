// The parts of a durable actor that lists and the actor's own view both show.

import {linkTo, route} from "./route.js";
import {element} from "./words.js";

/**
 * @typedef {{key: string, name: string, running_seconds: number, process: string,
 *   is_abandoned: boolean}} Hanging
 */

/**
 * @typedef {object} Actor
 * @property {string} key as its program writes it.
 * @property {string} id of its job.
 * @property {string} status
 * @property {string} state the start of it.
 * @property {number} unread
 * @property {string | null} unread_since
 * @property {string | null} due its next timer or retry.
 * @property {string} last_error
 * @property {Hanging | null} hanging
 */

/** @type {Record<string, [name: string, color: string]>} */
const statuses = {
  idle: ["Idle", ""],
  ready: ["Ready", "state-ready"],
  running: ["Running", "state-in-work"],
  hanging: ["Hanging", "state-dead"],
  retrying: ["Retrying", "state-delayed"],
  other_code: ["Needs other code", "state-delayed"],
  dead: ["Dead", "state-dead"],
  removed: ["Removed", ""],
};

/** @param {Actor} actor */
export function actorBadge({status}) {
  const [name, color] = statuses[status];
  return element("span", {class: `badge ${color}`}, name);
}

/**
 * Opens the actor over the current list.
 * @param {string} queue
 * @param {string} key
 */
export const actorLink = (queue, key) =>
  element("a", {href: linkTo({...route(), queue, actor: key, job: null, dead: null})}, key);

/**
 * A table whose rows are cards in a narrow window; nothing without rows.
 * @param {string[]} titles
 * @param {{key: string, cells: (Node | string)[]}[]} rows
 */
export function cardTable(titles, rows) {
  if (rows.length === 0)
    return "";
  /** @type {(part: Node | string, at: number) => HTMLElement} */
  const cell = (part, at) => at === 0 ? element("th", {scope: "row"}, part)
    : element("td", {"data-title": (part && titles[at]) || null}, part);
  return element("table", {class: "stacked"},
    element("thead", {}, element("tr", {},
      ...titles.map((title) => title ? element("th", {scope: "col"}, title) : element("td")))),
    element("tbody", {}, ...rows.map(({key, cells}) => element("tr", {"data-key": key}, ...cells.map(cell)))));
}
