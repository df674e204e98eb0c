// A webhook endpoint for tests: node server.cjs DIR [secure]
//
// It verifies each signature with the package standardwebhooks, appends the
// request to DIR/requests.jsonl, and only then returns 200. These request
// headers script another response:
//
//   x-test-status: N        returns that status, and records nothing
//   x-test-retry-after: V   adds Retry-After
//   x-test-body-bytes: N    returns a body of that size
//   x-test-wait-for: N      responds once N such requests are waiting
//   x-test-action: drop     closes the connection without a response
//
// A body over 1 MiB gets 413, and the topic "missing" gets 404.
"use strict";

const fs = require("node:fs");
const http = require("node:http");
const https = require("node:https");
const path = require("node:path");
const { Webhook } = require("standardwebhooks");

const MAX_BODY = 1024 * 1024;

const [directory, secure] = process.argv.slice(2);
const file = (name) => path.join(directory, name);
const read = (name) => fs.readFileSync(file(name), "utf8").trim();
const verifier = new Webhook(read("secret"));
const log = openLog();
let waiting = [];

// Removes the partial line that a killed server may have left.
function openLog() {
  const descriptor = fs.openSync(file("requests.jsonl"), "a+");
  const end = fs.readFileSync(descriptor).lastIndexOf("\n") + 1;
  fs.ftruncateSync(descriptor, end);
  return descriptor;
}

function isLoggedIn(request) {
  if (!secure) return true;
  const login = Buffer.from(`inbox:${read("password")}`).toString("base64");
  return [`Basic ${login}`, `Bearer ${read("password")}`].includes(
    request.headers.authorization,
  );
}

function isSigned(request, body) {
  try {
    verifier.verify(body, request.headers, { jsonParse: false });
    return true;
  } catch (error) {
    console.error(`signature refused: ${error.message}`);
    return false;
  }
}

function record(request, body) {
  const headers = Object.entries(request.headers).map(([name, value]) => [
    name,
    Buffer.from(String(value), "latin1").toString(),
  ]);
  const entry = {
    id: request.headers["webhook-id"],
    path: request.url,
    port: request.socket.remotePort,
    headers: Object.fromEntries(headers),
    body: body.toString(),
    body_hex: body.toString("hex"),
  };
  fs.appendFileSync(log, `${JSON.stringify(entry)}\n`);
}

function statusOf(request, body) {
  if (!isLoggedIn(request)) return 401;
  if (body.length > MAX_BODY) return 413;
  if (!isSigned(request, body)) return 400;
  if (request.headers["x-message-topic"] === "missing") return 404;
  return Number(request.headers["x-test-status"] ?? 200);
}

function respond(request, response, body) {
  const script = (name) => request.headers[`x-test-${name}`];
  response.statusCode = statusOf(request, body);
  if (response.statusCode === 200) record(request, body);
  if (script("action") === "drop") return request.socket.destroy();
  if (script("retry-after"))
    response.setHeader("retry-after", script("retry-after"));
  response.setHeader("location", "/redirected");
  const end = () => response.end("x".repeat(Number(script("body-bytes") ?? 0)));
  if (!script("wait-for")) return end();
  waiting.push(end);
  response.on("close", () => (waiting = waiting.filter((e) => e !== end)));
  if (waiting.length >= Number(script("wait-for")))
    waiting.splice(0).forEach((release) => release());
}

function handle(request, response) {
  const chunks = [];
  request.on("data", (chunk) => chunks.push(chunk));
  request.on("end", () => respond(request, response, Buffer.concat(chunks)));
}

const server = secure
  ? https.createServer({ key: read("key.pem"), cert: read("ca.pem") }, handle)
  : http.createServer(handle);
server.keepAliveTimeout = 0;
server.listen(Number(read("port")), "127.0.0.1", () => {
  fs.writeFileSync(file("ready"), "");
});
