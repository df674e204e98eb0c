// The plots of one queue. Whoever points at one, or moves the slider, sees the
// figures of that time in all of them.

import {draw} from "./drawing.js";
import {clock, count, element, rate, say, shape, shortCount, span} from "./words.js";
import {zoneAt} from "./zones.js";

const plots = [
  {title: "Jobs", of_actors: "Actors", words: count, axis: shortCount, lines: [
    {at: 1, name: "ready", kind: "ready"},
    {at: 2, name: "running", kind: "work"},
    {at: 3, name: "delayed", kind: "delayed"}]},
  {title: "Wait of the oldest ready job", of_actors: "Wait of the oldest ready actor", words: span, is_time: true,
   lines: [{at: 4, name: "", kind: "ready"}]},
  {title: "Jobs done per second", of_actors: "Messages per second", words: rate, least: 0.1,
   lines: [{at: 5, name: "", kind: "work"}],
   without: "This table deletes finished jobs, so only its services can count "
     + "them: start the services with inboxctl serve --monitor 9188, and this page "
     + "with inboxctl ui --monitor 9188."},
];

const slider = document.querySelector("#back input");
const when = document.querySelector("#back output");
let points = [];
let is_told = true; ///< how many rows are finished
let index = null; ///< of the point that is looked at; null for the newest

for (const plot of plots) {
  plot.figures = plot.lines.map(() => element("b"));
  plot.image = shape("svg", {role: "img"});
  plot.caption = element("figcaption");
  plot.note = element("p", {class: "note", hidden: true}, plot.without ?? "");
  plot.legend = element("ul", {}, ...plot.lines.map(({name, kind}, i) =>
    element("li", {},
            shape("svg", {class: "sample", viewBox: "0 0 28 12", "aria-hidden": "true"},
                  shape("path", {class: kind, d: "M2 6H26"})),
            ` ${name} `, plot.figures[i])));
  document.getElementById("plots").append(
    element("figure", {}, plot.caption, plot.legend,
            plot.note, plot.image));
  plot.image.addEventListener("pointermove", (event) =>
    look(plot.time_at(event.clientX - plot.image.getBoundingClientRect().left)));
  plot.image.addEventListener("pointerleave", () => show(null));
}

/// Shows the point that is nearest to a time.
function look(time) {
  let nearest = 0;
  points.forEach((p, i) => {
    if (Math.abs(p[0] - time) < Math.abs(points[nearest][0] - time))
      nearest = i;
  });
  show(nearest);
}

function show(which) {
  index = which;
  const seen = points[index ?? points.length - 1] ?? [];
  slider.max = Math.max(points.length - 1, 0);
  slider.value = index ?? slider.max;
  say(when, index === null ? "now" : `${clock(seen[0])} ${zoneAt(seen[0])}`);
  say(document.querySelector("#back span"), `History (${zoneAt(Date.now())})`);
  for (const plot of plots) {
    const is_dumb = Boolean(plot.without) && !is_told;
    plot.note.hidden = !is_dumb;
    for (const part of [plot.legend, plot.image])
      part.toggleAttribute("hidden", is_dumb);
    plot.lines.forEach(({at}, i) =>
      say(plot.figures[i], plot.words(seen[at] ?? null)));
    plot.time_at = draw(plot, plot.image, points, index === null ? null : seen[0]);
  }
  slider.setAttribute("aria-valuetext", `${when.textContent}: ${plots[0].lines.map(
    ({at, name}) => `${count(seen[at] ?? null)} ${name}`).join(", ")}`);
}

/// Draws the plots of a queue; a time that somebody looks at stays.
export function showPlots(of, {now, actors}) {
  for (const plot of plots) {
    say(plot.caption, actors ? plot.of_actors : plot.title);
    plot.image.setAttribute("aria-label", plot.caption.textContent);
  }
  const time = index === null ? null : points[index]?.[0];
  points = of;
  is_told = now?.processed !== null || points.some((p) => (p[5] ?? null) !== null);
  time ? look(time) : show(null);
}

slider.addEventListener("input", () =>
  show(slider.value === slider.max ? null : Number(slider.value)));
window.addEventListener("resize", () => show(index));
