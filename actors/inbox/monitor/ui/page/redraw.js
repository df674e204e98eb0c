// Changes only what differs, so that a refresh keeps the reader's scroll
// positions, marked text, focus, ticked boxes and open details.

/**
 * Replaces the part of a text that differs.
 * @param {Text} node
 * @param {string} text
 */
function updateText(node, text) {
  const old = node.data;
  if (old === text)
    return;
  const shorter = Math.min(old.length, text.length);
  let start = 0;
  while (start < shorter && old[start] === text[start])
    ++start;
  let end = 0;
  while (end < shorter - start && old.at(-1 - end) === text.at(-1 - end))
    ++end;
  node.replaceData(start, old.length - start - end, text.slice(start, text.length - end));
}

/**
 * @param {HTMLElement} shown
 * @param {HTMLElement} wanted
 */
function updateElement(shown, wanted) {
  for (const name of shown.getAttributeNames())
    if (name !== "open" && !wanted.hasAttribute(name))
      shown.removeAttribute(name);
  for (const {name, value} of wanted.attributes)
    if (name === "style") // The policy of the page forbids setting the attribute.
      shown.style.cssText = value;
    else if (shown.getAttribute(name) !== value)
      shown.setAttribute(name, value);
  shown.onclick = wanted.onclick;
  redraw(shown, [...wanted.childNodes]);
}

/**
 * Names siblings by their heading, their kind and their `data-key` or id.
 * @param {Node[]} nodes
 */
function byIdentity(nodes) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  let heading = "";
  return new Map(nodes.map((node) => {
    if (node.nodeName === "H3")
      heading = node.textContent ?? "";
    const key = node instanceof HTMLElement ? node.dataset.key ?? node.id : "";
    const kind = JSON.stringify([heading, node.nodeName, key]);
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
    return [kind + counts.get(kind), node];
  }));
}

/** @param {Node} node */
const isInUse = (node) =>
  node.contains(document.activeElement) || node.contains(getSelection()?.anchorNode ?? null);

/**
 * Makes these nodes the children. A move would take the focus and the marks from
 * a node, so the others move around one that has them.
 * @param {Element} parent
 * @param {Node[]} nodes
 */
export function arrange(parent, nodes) {
  const kept = new Set(nodes);
  for (const child of [...parent.childNodes])
    if (!kept.has(child))
      child.remove();
  nodes.forEach((node, at) => {
    while (parent.childNodes[at] !== node)
      if (node.parentNode === parent && isInUse(node))
        parent.childNodes[at].remove();
      else
        parent.insertBefore(node, parent.childNodes[at] ?? null);
  });
}

/**
 * Makes the children look like `parts`. An item of a list needs a `data-key`.
 * Of a part's event handlers, only `onclick` is sure to apply.
 * @param {Element} parent
 * @param {(Node | string)[]} parts
 */
export function redraw(parent, parts) {
  const shown = byIdentity([...parent.childNodes]);
  const wanted = byIdentity(parts.filter((part) => part !== "")
    .map((part) => typeof part === "string" ? new Text(part) : part));
  arrange(parent, [...wanted].map(([identity, node]) => {
    const old = shown.get(identity);
    if (old instanceof Text && node instanceof Text)
      updateText(old, node.data);
    else if (old instanceof HTMLElement && node instanceof HTMLElement)
      updateElement(old, node);
    else
      return node;
    return old;
  }));
}
