// The URL's fragment holds what the page shows, so that every view has a link:
// #queue=emails&state=dead&error=timeout, #queue=emails&job=17, #view=outboxes,
// #queue=accounts&actor=ada, #queue=accounts&tab=failures, #view=search&q=ada.

/** @typedef {Record<string, string | null | undefined>} Parameters */

/** @returns {Record<string, string | undefined>} */
export function route() {
  return Object.fromEntries(new URLSearchParams(location.hash.slice(1)));
}

/**
 * The link to a view. Empty parameters are left out.
 * @param {Parameters} parameters
 */
export function linkTo(parameters) {
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries(parameters))
    if (value)
      query.set(name, value);
  return `#${query}`;
}

/**
 * Changes some parameters, and adds an entry to the browser's history.
 * @param {Parameters} changes
 */
export function navigate(changes) {
  location.hash = linkTo({...route(), ...changes});
}

/**
 * Changes some parameters without a history entry or a hashchange event.
 * @param {Parameters} changes
 */
export function amendRoute(changes) {
  history.replaceState(null, "", linkTo({...route(), ...changes}));
}

/**
 * An element that index.html is known to have.
 * @param {string} id
 */
export function byId(id) {
  return /** @type {HTMLElement} */ (document.getElementById(id));
}
