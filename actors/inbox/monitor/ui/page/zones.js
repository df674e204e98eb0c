// Times with their zones. The page writes times in the browser's zone. The
// database and links hold UTC.

/** @param {string} text */
export const lacksZone = (text) => /^\d{4}-\d\d-\d\d([ T]\d\d:\d\d(:\d\d(\.\d+)?)?)?$/i.test(text);

/**
 * "2026-01-02T03:04", which every browser reads as a local time.
 * @param {string} text a date or a time without a zone.
 */
export const isoForm = (text) => `${text.slice(0, 10)}T${text.slice(11) || "00:00"}`;

/**
 * SQLite stores UTC without saying so.
 * @param {string} stored
 */
export const withZone = (stored) => lacksZone(stored) ? `${stored} UTC` : stored;

/**
 * @param {string} stored
 * @returns {number} milliseconds; NaN if it is no time.
 */
export const parseStored = (stored) => Date.parse(lacksZone(stored) ? `${isoForm(stored)}Z` : stored);

/**
 * The browser's zone at that time, as "UTC+09:00".
 * @param {number} milliseconds
 */
export function zoneAt(milliseconds) {
  const minutes = -new Date(milliseconds).getTimezoneOffset();
  const offset = new Date(Math.abs(minutes) * 60e3).toISOString().slice(11, 16);
  return minutes === 0 ? "UTC" : `UTC${minutes > 0 ? "+" : "-"}${offset}`;
}

/**
 * "2026-01-02 12:04:05" in the browser's zone.
 * @param {number} milliseconds
 */
export function localTime(milliseconds) {
  const shifted = milliseconds - new Date(milliseconds).getTimezoneOffset() * 60e3;
  return new Date(shifted).toISOString().slice(0, -5).replace("T", " ");
}
