// The schedules, with their last and next times.

import {ask} from "./ask.js";
import {readProcesses} from "./processes.js";
import {redraw} from "./redraw.js";
import {byId, linkTo} from "./route.js";
import {element, moment} from "./words.js";

/**
 * A service reports only the name and the next time of its own schedules.
 * @typedef {{name: string, queue?: string, cron?: string, last?: string | null,
 *   next?: string, error?: string, warning?: string}} Schedule
 */

/** @param {string} cron */
function cronWithZone(cron) {
  const fields = cron.trim().split(/\s+/);
  return fields.length > (fields[0].startsWith("@") ? 1 : 5) ? cron : `${cron} UTC`;
}

/** @param {Schedule} schedule */
function tableRow({name, queue, cron, last, next, error, warning}) {
  return element("tr", {},
    element("th", {scope: "row"}, name, warning ? element("div", {class: "note error"}, warning) : ""),
    element("td", {"data-title": "Queue"},
            queue ? element("a", {href: linkTo({queue})}, queue) : "–"),
    element("td", {"data-title": "Times"}, element("code", {}, cron ? cronWithZone(cron) : "–")),
    element("td", {"data-title": "Last"}, moment(last)),
    element("td", {"data-title": "Next", class: error ? "error" : null}, error ?? moment(next)));
}

/** @param {Schedule[]} schedules */
function table(schedules) {
  if (schedules.length === 0)
    return element("p", {}, "There are no schedules. Add a section [schedule.NAME] to inboxctl.toml.");
  const titles = ["Schedule", "Queue", "Times", "Last", "Next"];
  return element("table", {class: "stacked"},
    element("thead", {}, element("tr", {},
      ...titles.map((title) => element("th", {scope: "col"}, title)))),
    element("tbody", {}, ...schedules.map(tableRow)));
}

export async function showSchedules() {
  const {processes, known} = await readProcesses();
  /** @param {Schedule} schedule */
  const withWarning = (schedule) => !known || processes.some((one) => one.schedules.includes(schedule.name))
    ? schedule : {...schedule, warning: "No process runs this schedule."};
  redraw(byId("schedule-list"), [await ask("schedules").then(
    ({schedules}) => table(schedules.map(withWarning)),
    (error) => element("p", {class: "alarm"}, error.message))]);
}
