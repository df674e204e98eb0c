"""Drives one headless Chromium over its DevTools pipe, with real input."""

import base64
import json
import os
import subprocess
import time

FLAGS = ["--headless", "--disable-gpu", "--disable-quic", "--no-first-run",
         "--disable-background-networking", "--disable-component-update",
         "--disable-sync", "--remote-debugging-pipe"]
KEY_CODES = {"Tab": 9, "Enter": 13, "Escape": 27, " ": 32, "ArrowLeft": 37,
             "/": 191}
CLICK_POINT = """{
  if (index > 0)
    return null;
  e.scrollIntoView({block: "center"});
  const box = e.getClientRects()[0];
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
  return !e.disabled && e.contains(document.elementFromPoint(x, y)) && {x, y};
}"""
# The layout can change at any time. This swallows a click that would miss.
CLICK_GUARD = """{
  const guard = window.clickGuard = new AbortController();
  const check = (event) => {
    const e = [...document.querySelectorAll(%s)].find(
      (one) => one.checkVisibility());
    guard.hasMissed ||= !e?.contains(event.target);
    if (guard.hasMissed) {
      event.preventDefault();
      event.stopImmediatePropagation();
    } else if (event.type === "mouseup") {
      guard.abort();
    }
  };
  for (const type of ["mousedown", "mouseup", "click"])
    addEventListener(type, check, {capture: true, signal: guard.signal});
}"""
CLICK_MISSED = "window.clickGuard?.abort(), window.clickGuard?.hasMissed"


def eventually(condition, describe):
    """Returns the first true result of `condition`, or fails after a minute."""
    deadline = time.monotonic() + 60
    while not (result := condition()):
        assert time.monotonic() < deadline, describe()
        time.sleep(0.05)
    return result


class Chromium:
    def __init__(self, profile):
        as_root = ["--no-sandbox"] if os.geteuid() == 0 else []
        # Chromium reads commands from descriptor 3, and responds on 4.
        self.process = subprocess.Popen(
            ["sh", "-c", 'exec "$@" 3<&0 4>&1 </dev/null >/dev/null', "sh",
             "chromium", *FLAGS, *as_root, f"--user-data-dir={profile}",
             "about:blank"],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL)
        self.errors = []  # uncaught exceptions of the page
        self.unread = b""
        self.commands = 0
        self.session = {}
        tab = self.call("Target.createTarget", url="about:blank")
        self.session = self.call("Target.attachToTarget", flatten=True, **tab)
        self.call("Runtime.enable")
        self.call("Emulation.setFocusEmulationEnabled", enabled=True)
        self.call("Emulation.setTimezoneOverride", timezoneId="Asia/Tokyo")

    def close(self):
        self.session = {}
        self.send("Browser.close", {})
        self.process.communicate()

    def send(self, method, params):
        self.commands += 1
        message = {"id": self.commands, "method": method, "params": params}
        self.process.stdin.write(
            json.dumps(message | self.session).encode() + b"\0")
        self.process.stdin.flush()

    def receive(self):
        while b"\0" not in self.unread:
            more = self.process.stdout.read1()
            assert more, "Chromium has exited"
            self.unread += more
        message, self.unread = self.unread.split(b"\0", 1)
        return json.loads(message)

    def call(self, method, **params):
        self.send(method, params)
        while (message := self.receive()).get("id") != self.commands:
            if message.get("method") == "Runtime.exceptionThrown":
                self.errors.append(message["params"]["exceptionDetails"])
        assert "error" not in message, (method, message)
        return message["result"]

    def evaluate(self, script):
        result = self.call("Runtime.evaluate", expression=script,
                           returnByValue=True)
        assert "exceptionDetails" not in result, (script, result)
        return result["result"].get("value")

    def open(self, url):
        """Loads the page anew, also if only the fragment differs."""
        if url.split("#")[0] == self.evaluate("location.href").split("#")[0]:
            self.call("Page.navigate", url="about:blank")
        self.call("Page.navigate", url=url)

    def emulate(self, width, scheme="light", height=900):
        self.call("Emulation.setDeviceMetricsOverride", width=width,
                  height=height, deviceScaleFactor=1, mobile=False)
        self.call("Emulation.setEmulatedMedia", features=[
            {"name": "prefers-color-scheme", "value": scheme}])

    def wait(self, condition, what):
        return eventually(condition, lambda: (
            f"waited for {what}; errors: {self.errors}; the page shows:\n"
            + self.evaluate("document.body.innerText")))

    def each(self, selector, expression):
        """Evaluates `expression` for each visible element, as `e`."""
        return self.evaluate(
            f"[...document.querySelectorAll({json.dumps(selector)})]"
            ".filter((e) => e.checkVisibility())"
            f".map((e, index) => {expression})")

    def texts(self, selector):
        return self.each(selector, "e.innerText")

    def see(self, selector, text):
        self.wait(lambda: any(text in one for one in self.texts(selector)),
                  f"{text!r} in {selector}")

    def click(self, selector):
        """Clicks the first match, once it is enabled and uncovered."""
        self.wait(lambda: self.try_click(selector), f"a clickable {selector}")

    def try_click(self, selector):
        point = (self.each(selector, CLICK_POINT) or [None])[0]
        if not point:
            return False
        self.evaluate(CLICK_GUARD % json.dumps(selector))
        for event in ("mousePressed", "mouseReleased"):
            self.call("Input.dispatchMouseEvent", type=event, button="left",
                      clickCount=1, **point)
        return not self.evaluate(CLICK_MISSED)

    def type(self, text):
        self.call("Input.insertText", text=text)

    def press(self, key):
        text = {"Enter": "\r", " ": " ", "/": "/"}.get(key, "")
        for event in ("keyDown", "keyUp"):
            self.call("Input.dispatchKeyEvent", type=event, key=key,
                      text=text if event == "keyDown" else "",
                      windowsVirtualKeyCode=KEY_CODES[key])

    def has_focus(self, selector):
        return self.evaluate(
            f"document.activeElement.matches({json.dumps(selector)})")

    def tab_to(self, selector):
        for _ in range(80):
            if self.has_focus(selector):
                return
            self.press("Tab")
        raise AssertionError(f"the Tab key does not reach {selector}")

    def screenshot(self):
        return base64.b64decode(self.call("Page.captureScreenshot")["data"])
