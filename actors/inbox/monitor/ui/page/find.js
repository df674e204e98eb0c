// The search field of every view. It searches all queues as the user types.

import {findInQueue, resultTable} from "./find_results.js";
import {redraw} from "./redraw.js";
import {byId, linkTo, route} from "./route.js";
import {count, counted, say} from "./words.js";

/** @typedef {import("./queue_status.js").Queue} Queue */
/** @typedef {import("./find_results.js").Result} Result */

const typingPause = 300;
const field = /** @type {HTMLInputElement} */ (byId("find-text"));
const summary = byId("found-summary");

/** @type {{text: string, scope: string, results: Promise<Result[]>} | null} */
let shown = null;
/** @type {Queue[]} */
let knownQueues = [];
let searches = 0; // Only the last one continues.
let timer = 0;

const textInRoute = () => route().view === "search" ? route().q ?? "" : null;

/**
 * The server runs one request at a time, so the queues take turns. Those of actors come first.
 * @param {string} text
 */
async function search(text) {
  const current = ++searches;
  const queues = text ? [...knownQueues].sort((a, b) => Number(!a.actors) - Number(!b.actors)) : [];
  /** @type {Result[]} */
  const results = [];
  for (const [at, queue] of queues.entries()) {
    say(summary, `Searching queue ${count(at + 1)} of ${count(queues.length)}…`);
    results.push(await findInQueue(queue, text));
    if (current !== searches)
      return [];
    redraw(byId("found"), resultTable(results));
  }
  redraw(byId("found"), resultTable(results));
  const total = results.flatMap(({matches}) => matches).length;
  say(summary, !text ? "Enter the start of an actor's key, the whole key of a job, or an id."
    : total > 0 || results.some(({error, more}) => error || more) ? `${counted(total, "result")} for "${text}"`
    : `Found no actor whose key begins with "${text}", and no job with that key or id.`);
  return results;
}

/**
 * Searches if the address or the set of queues has changed.
 * @param {Queue[]} queues
 */
export function showFind(queues) {
  knownQueues = queues;
  const text = textInRoute();
  if (text !== (shown?.text ?? null) && text !== field.value.trim())
    field.value = text ?? "";
  if (text === null) {
    shown = null;
    ++searches;
    redraw(byId("found"), []);
    return;
  }
  const scope = `${queues.length} ${queues.filter(({actors}) => actors).length}`;
  if (text !== shown?.text || scope !== shown.scope)
    shown = {text, scope, results: search(text)};
}

/** A search is one entry of the history, however often its text changes. */
function searchTyped() {
  clearTimeout(timer);
  const link = linkTo({view: "search", q: field.value.trim()});
  if (textInRoute() !== null)
    location.replace(link);
  else if (field.value.trim())
    location.hash = link;
  showFind(knownQueues);
}

/** Opens the only exact match, or moves the focus to the results. */
async function openResult() {
  shown = null; // Enter repeats a search.
  searchTyped();
  const started = /** @type {{results: Promise<Result[]>} | null} */ (shown);
  const results = await started?.results ?? [];
  if (started !== shown || document.activeElement !== field)
    return;
  const exact = results.flatMap(({matches}) => matches).filter(({isExact}) => isExact);
  if (exact.length === 1)
    location.hash = exact[0].link;
  else
    byId("found").querySelector("a")?.focus();
}

/** @param {KeyboardEvent} event */
function focusOnSlash(event) {
  const isTyping = /** @type {Element} */ (event.target)
    .matches("input:not([type=checkbox], [type=radio], [type=range]), textarea");
  if (event.key !== "/" || event.metaKey || (event.ctrlKey && !event.altKey) || isTyping
      || document.querySelector("dialog[open]:not(#job)"))
    return;
  event.preventDefault();
  const focus = () => {
    field.focus();
    field.select();
  };
  const dialog = /** @type {HTMLDialogElement} */ (byId("job"));
  if (dialog.open) { // It moves the focus when it has closed.
    dialog.addEventListener("close", () => document.activeElement === field || focus(), {once: true});
    dialog.close();
  }
  focus();
}

field.addEventListener("input", () => {
  clearTimeout(timer);
  timer = setTimeout(() => document.activeElement === field && searchTyped(), typingPause);
});
byId("find").addEventListener("submit", (event) => {
  event.preventDefault();
  openResult();
});
document.addEventListener("keydown", focusOnSlash);
