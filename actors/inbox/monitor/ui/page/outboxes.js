// The outboxes, with their lag and their oldest waiting records.

import {ask} from "./ask.js";
import {redraw} from "./redraw.js";
import {byId} from "./route.js";
import {count, element, moment, span} from "./words.js";

/** @typedef {{id: string, key: string | null, created_at: string | null,
 *   last_error: string | null}} WaitingRecord */
/** @typedef {{table: string, waiting: number, processed: number | null,
 *   lag_seconds: number | null, records: WaitingRecord[]}} Outbox */

/** @param {WaitingRecord[]} records */
function table(records) {
  return element("table", {class: "stacked"},
    element("caption", {class: "note"}, "First waiting records"),
    element("thead", {}, element("tr", {},
      ...["Id", "Key", "Added", "Last error"].map((title) => element("th", {scope: "col"}, title)))),
    element("tbody", {}, ...records.map(({id, key, created_at, last_error}) => element("tr", {"data-key": id},
      element("th", {scope: "row"}, id),
      element("td", {"data-title": "Key"}, key ?? "–"),
      element("td", {"data-title": "Added"}, moment(created_at)),
      element("td", {"data-title": "Last error", class: last_error ? "error" : null},
              last_error ?? "–")))));
}

/** @param {Outbox} outbox */
function contents({table: name, waiting, processed, lag_seconds: lag, records}) {
  const totals = [["Lag", span(waiting > 0 ? lag : 0)], ["Waiting", count(waiting)]];
  if (processed !== null)
    totals.push(["Processed", count(processed)]);
  return [
    element("p", {class: "note"}, `table ${name}`),
    element("dl", {class: "totals"}, ...totals.map(([title, value]) =>
      element("div", {}, element("dt", {}, title), element("dd", {}, value)))),
    records.length > 0 ? table(records) : "",
  ];
}

/**
 * Counting reads the whole table, so it runs only when the user asks.
 * @param {string[]} names
 */
export async function showOutboxes(names) {
  const sections = [];
  for (const name of names)
    sections.push(element("article", {}, element("h3", {}, name),
      ...await ask("outbox", {name}).then(
        contents, (error) => [element("p", {class: "alarm"}, error.message)])));
  redraw(byId("outbox-list"), sections.length > 0 ? sections : [
    element("p", {}, "There are no outboxes. Add a section [outbox.NAME] to inboxctl.toml.")]);
}
