// Requests to Durable Objects on disk, which each keep a counter. It starts
// workerd on a free port of 127.0.0.1.
import { spawn } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import http from "node:http";
import os from "node:os";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { askActors, fromNodePath } from "./load.mjs";

/** @returns {Promise<number>} the server's port */
async function startServer() {
  const folder = fs.mkdtempSync(`${os.tmpdir()}/workerd`);
  const config = fileURLToPath(new URL("workerd.capnp", import.meta.url));
  const server = spawn(
    fromNodePath("workerd").default,
    ["serve", config, `--directory-path=storage=${folder}`, "--control-fd=3"],
    { stdio: ["ignore", "inherit", "inherit", "pipe"], env: {} },
  );
  process.on("exit", () => {
    server.kill("SIGKILL");
    fs.rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  });
  const input = /** @type {import("node:stream").Readable} */ (server.stdio[3]);
  for await (const line of createInterface({ input })) {
    const { event, port } = JSON.parse(line);
    if (event === "listen") return port;
  }
  throw new Error("workerd did not start");
}

const target = { host: "127.0.0.1", port: await startServer(), method: "POST", agent: new http.Agent({ keepAlive: true }) };
await askActors(async (actor) => {
  const [response] = await once(http.request({ ...target, path: `/${actor}` }).end("1"), "response");
  await once(response.resume(), "end");
  if (response.statusCode !== 200) throw new Error(`workerd answered ${response.statusCode}`);
});
