// The actors of a queue in the order of their keys, one page at a time.

import {actorBadge, actorLink, cardTable} from "./actor_parts.js";
import {ask} from "./ask.js";
import {redraw} from "./redraw.js";
import {byId, linkTo, navigate, route} from "./route.js";
import {counted, element, moment, say} from "./words.js";

/** @typedef {import("./actor_parts.js").Actor} Actor */
/** @typedef {{queue: string, prefix: string, after: string}} Query */

const field = /** @type {HTMLInputElement} */ (byId("actor-prefix"));
const summary = byId("actor-summary");
const titles = ["Key", "Status", "State", "Unread", "Next timer"];

/** @type {Map<string, string>} where the page before a page begins. */
const earlier = new Map();
/** @type {Query | null} */
let shown = null;
let next = "";
let requests = 0; // Only the response to the last one is shown.

/**
 * @param {string} queue
 * @param {Actor} actor
 */
function tableRow(queue, actor) {
  const {key, state, unread, due, last_error: error} = actor;
  return {key, cells: [
    actorLink(queue, key),
    actorBadge(actor),
    element("div", {}, element("code", {class: "preview"}, state),
            error && element("div", {class: "error preview"}, error)),
    unread > 0 ? counted(unread, "message") : "",
    due ? element("span", {}, error && "retry ", moment(due)) : ""]};
}

/**
 * @param {Query} query
 * @param {number} found
 */
function describe({queue, prefix, after}, found) {
  if (found > 0)
    return [counted(found, "actor") + (next || after ? " on this page" : "")];
  if (after || !prefix)
    return [after ? "No more actors." : "No actors."];
  return ["No key begins with that. ",
          element("a", {href: linkTo({queue, state: "all", key: prefix})}, "Search dead and removed actors")];
}

export async function refreshActors() {
  const query = shown;
  const request = ++requests;
  if (!query)
    return;
  /** @type {{actors: Actor[], next: string} | Error} */
  const page = await ask("actors", query).catch((error) => error);
  if (request !== requests)
    return;
  summary.className = page instanceof Error ? "alarm" : "note";
  if (page instanceof Error) {
    say(summary, page.message);
    return;
  }
  next = page.next;
  redraw(summary, describe(query, page.actors.length));
  redraw(byId("actor-rows"), [cardTable(titles, page.actors.map((actor) => tableRow(query.queue, actor)))]);
  byId("next-actors").hidden = !next;
}

/**
 * Lists the actors if the route has changed.
 * @param {string | null} queue null hides the list.
 */
export function showActors(queue) {
  const {prefix = "", after = ""} = route();
  const query = queue === null ? null : {queue, prefix, after};
  if (JSON.stringify(query) === JSON.stringify(shown))
    return;
  shown = query;
  field.value = prefix;
  byId("actor-list").hidden = !query;
  byId("next-actors").hidden = true;
  byId("previous-actors").hidden = !after;
  say(byId("previous-actors"), earlier.has(after) ? "Previous page" : "First page");
  say(summary, "Loading…");
  redraw(byId("actor-rows"), []);
  refreshActors();
}

/** @param {string | undefined} after */
function turnTo(after) {
  navigate({after});
  summary.focus();
}

byId("actor-search").addEventListener("submit", (event) => {
  event.preventDefault();
  const before = location.hash;
  location.hash = linkTo({queue: route().queue, state: "actors", prefix: field.value.trim()});
  if (location.hash === before)
    refreshActors();
});
byId("refresh-actors").addEventListener("click", refreshActors);
byId("previous-actors").addEventListener("click", () => turnTo(earlier.get(shown?.after ?? "")));
byId("next-actors").addEventListener("click", () => {
  earlier.set(next, shown?.after ?? "");
  turnTo(next);
});
