// Asks the page's own server. The token leaves the address at once, and stays
// in the tab's session storage, so that it survives a reload.

const tokenKey = `inbox-token ${location.pathname}`;

/// @returns null if the browser's settings forbid storage.
function withStorage(use) {
  try {
    return use(sessionStorage);
  } catch {
    return null;
  }
}

const restored = withStorage((storage) => storage.getItem(tokenKey));
let token = restored;

function setToken(text) {
  token = text;
  // A text that no header can carry would fail every request, also after a reload.
  withStorage((storage) => storage.setItem(tokenKey, /^[ -~]*$/.test(text) ? text : ""));
}

function takeToken() {
  const given = new URLSearchParams(location.hash.slice(1));
  if (!given.has("token"))
    return;
  setToken(given.get("token"));
  given.delete("token");
  history.replaceState(null, "", `#${given}`);
}
takeToken();
window.addEventListener("hashchange", takeToken);

const dialog = document.getElementById("ask");
let asking = null;

/// One dialog, however many want to know.
function askForToken(why) {
  asking ??= new Promise((done) => {
    const field = dialog.querySelector("input");
    document.getElementById("ask-why").textContent =
      `${why[0].toUpperCase()}${why.slice(1)}.`;
    field.value = "";
    dialog.addEventListener("close", () => {
      asking = null;
      if (dialog.returnValue)
        setToken(field.value.trim());
      done(dialog.returnValue !== "");
    }, {once: true});
    dialog.returnValue = "";
    dialog.showModal();
  });
  return asking;
}

/// @returns what the server tells.
/// Throws its reason, in words for people, where it tells nothing.
/** @param {object | string | null} change JSON text, or what to write as JSON */
export async function ask(path, parameters = {}, change = null) {
  const sent = token;
  const asked = await fetch(`api/${path}?${new URLSearchParams(parameters)}`, {
    method: change ? "POST" : "GET",
    headers: token ? {Authorization: `Bearer ${token}`} : {},
    body: typeof change === "string" ? change : change && JSON.stringify(change),
  }).catch(() => {
    throw new Error("The page's server does not respond. Is it still running?");
  });
  const told = await asked.json();
  // A restarted server has a new token, and may allow reading without one.
  if (asked.status === 401 && sent && sent === restored) {
    if (token === sent)
      setToken("");
    return ask(path, parameters, change);
  }
  if (asked.status === 401 && await askForToken(told.error))
    return ask(path, parameters, change);
  if (!asked.ok)
    throw new Error(told.error, {cause: asked.status});
  return told;
}
