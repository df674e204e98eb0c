// Elements, and figures in words. Whatever comes from a database becomes text
// and never HTML.

import {redraw} from "./redraw.js";
import {localTime, parseStored, zoneAt} from "./zones.js";

// Control characters and those that reorder text can disguise what a job holds.
// Tabs and line ends stay.
const invisible = /(?!\t|\r?\n)[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu;

function escaped(text) {
  return text.replace(invisible,
    (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

/// Makes an element; an attribute that is null or false is left out.
export function element(name, attributes = {}, ...children) {
  const made = document.createElement(name);
  return fill(made, attributes, children);
}

/// The same for a part of a drawing.
export function shape(name, attributes = {}, ...children) {
  const made = document.createElementNS("http://www.w3.org/2000/svg", name);
  return fill(made, attributes, children);
}

function fill(made, attributes, children) {
  for (const [key, value] of Object.entries(attributes))
    if (value !== null && value !== false)
      made.setAttribute(key, value === true ? "" : value);
  made.append(...children.filter((c) => c !== "").map((c) => typeof c === "string" ? escaped(c) : c));
  return made;
}

/// Writes a text, and keeps what a reader has marked in it.
export function say(into, text) {
  redraw(into, [escaped(text)]);
}

/// Makes a button that keeps working when it is redrawn.
export function button(attributes, label, onclick) {
  return Object.assign(element("button", attributes, label), {onclick});
}

const whole = new Intl.NumberFormat("en");
const rough = new Intl.NumberFormat("en", {maximumSignificantDigits: 3});
const brief = new Intl.NumberFormat("en", {notation: "compact"});

export const count = (n) => n === null ? "–" : whole.format(n);
export const counted = (n, noun) => `${count(n)} ${noun}${n === 1 ? "" : "s"}`;
export const shortCount = (n) => brief.format(n);
export const rate = (n) => n === null ? "–" : rough.format(n);

const units = [["d", 86400], ["h", 3600], ["min", 60], ["s", 1]];

/// "3 h 5 min": the two largest units at most.
export function span(seconds) {
  if (seconds === null)
    return "–";
  let left = Math.round(seconds);
  const first = units.findIndex(([, size]) => left >= size);
  if (first < 0)
    return "0 s";
  const parts = [];
  for (const [unit, size] of units.slice(first, first + 2)) {
    if (left >= size)
      parts.push(`${Math.floor(left / size)} ${unit}`);
    left %= size;
  }
  return parts.join(" ");
}

export const clock = (milliseconds) =>
  new Date(milliseconds).toLocaleTimeString("en-GB");

/// A time as "12 min ago", which says the whole one when it is pointed at.
export function moment(text) {
  const at = parseStored(text ?? "");
  if (Number.isNaN(at))
    return text ?? "–";
  const ago = (Date.now() - at) / 1000;
  const words = Math.abs(ago) < 1 ? "now"
    : ago > 0 ? `${span(ago)} ago` : `in ${span(-ago)}`;
  return element("time", {datetime: text, title: `${localTime(at)} ${zoneAt(at)}`}, words);
}
