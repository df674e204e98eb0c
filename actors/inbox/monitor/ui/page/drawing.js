// Lines over time with their axes. A point is [time, figure, ...]; one of a time
// alone begins a gap.

import {clock, shape} from "./words.js";

const minute = 60e3;
const height = 176;
const edge = {left: 72, right: 8, top: 8, bottom: 22};
const bottom = height - edge.bottom;

/// The first round number that is large enough: for times 1, 2, 5, 10 or 30
/// seconds, minutes and so on.
function round(least, is_time) {
  const steps = is_time ? [1, 2, 5, 10, 30] : [1, 2, 5];
  for (let unit = is_time ? 1 : 0.01;; unit *= is_time ? 60 : 10)
    for (const step of steps)
      if (step * unit >= least)
        return step * unit;
}

/// The shortest of 5, 15 and 60 minutes that holds the points.
function period(points) {
  const age = Date.now() - (points[0]?.[0] ?? Date.now());
  return minute * ([5, 15].find((n) => n * minute >= age) ?? 60);
}

/// Where times and values lie in a drawing of that width.
function scale({lines, is_time, least = 4}, points, width) {
  const to = Date.now();
  const long = period(points);
  const most = Math.max(least, ...points.flatMap((p) => lines.map((l) => p[l.at] ?? 0)));
  const step = round(most / 4, is_time);
  const top = step * Math.ceil(most / step);
  const wide = width - edge.left - edge.right;
  return {
    to, long, step, top,
    x: (time) => edge.left + wide * (1 - (to - time) / long),
    y: (value) => bottom - (bottom - edge.top) * value / top,
    time: (x) => to - long * (1 - (x - edge.left) / wide),
  };
}

function axes(plot, on, width) {
  const drawn = [];
  for (let n = 0; n <= Math.round(on.top / on.step); ++n) {
    const value = n * on.step;
    drawn.push(
      shape("path", {class: "grid",
                     d: `M${edge.left} ${on.y(value)}H${width - edge.right}`}),
      shape("text", {x: edge.left - 6, y: on.y(value) + 4, "text-anchor": "end"},
            (plot.axis ?? plot.words)(value)));
  }
  const every = Math.ceil(on.long / (width > 420 ? 5 : 3) / minute) * minute;
  for (let time = Math.ceil((on.to - on.long) / every) * every; time <= on.to;
       time += every)
    drawn.push(shape("text", {x: Math.min(on.x(time), width - 18), y: height - 5,
                              "text-anchor": "middle"},
                     clock(time).slice(0, 5)));
  return drawn;
}

/// A line with gaps; a point alone is a dot.
function line(points, at, x, y) {
  let d = "";
  let goes_on = false;
  for (const p of points) {
    const is_known = (p[at] ?? null) !== null;
    if (is_known)
      d += `${goes_on ? "L" : "M"}${x(p[0]).toFixed(1)} ${y(p[at]).toFixed(1)}`
        + (goes_on ? "" : "h0");
    goes_on = is_known;
  }
  return d;
}

/// Draws a plot anew.
/// @param cursor the time of a vertical line, or null.
/// @returns which time lies where.
export function draw(plot, into, points, cursor) {
  const width = Math.max(into.parentElement.clientWidth, 200);
  const on = scale(plot, points, width);
  const lines = plot.lines.map(({at, kind}) =>
    shape("path", {class: kind, d: line(points, at, on.x, on.y)}));
  if (cursor !== null)
    lines.push(shape("path", {class: "cursor",
                              d: `M${on.x(cursor)} ${edge.top}V${bottom}`}));
  into.setAttribute("viewBox", `0 0 ${width} ${height}`);
  into.replaceChildren(...axes(plot, on, width), ...lines);
  return on.time;
}

/// The jobs that were ready over time, without axes.
export function sketch(points) {
  const most = Math.max(1, ...points.map((p) => p[1] ?? 0));
  const long = period(points);
  const from = Date.now() - long;
  return line(points, 1, (time) => 140 * (time - from) / long,
              (value) => 19 - 17 * value / most);
}
