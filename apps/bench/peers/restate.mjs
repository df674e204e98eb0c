// Requests to Restate's virtual objects, which each keep a counter. It starts a
// server on Restate's default ports of 127.0.0.1, with a partition for each core.
import { spawn } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import http2 from "node:http2";
import net from "node:net";
import os from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { askActors, fromNodePath } from "./load.mjs";

const host = "127.0.0.1";
const ports = { ingress: 8080, admin: 9070, handler: 9080 };
const json = { "content-type": "application/json" };

async function startServer() {
  // Throws if a port is taken, so that the load never reaches another server.
  for (const port of Object.values(ports)) {
    const probe = net.createServer().listen(port, host);
    await once(probe, "listening");
    await once(probe.close(), "close");
  }
  const folder = fs.mkdtempSync(`${os.tmpdir()}/restate`);
  const server = spawn(fromNodePath.resolve(`@restatedev/restate-server-linux-${os.arch()}/bin/restate-server`), {
    cwd: folder,
    stdio: "ignore",
    env: {
      DO_NOT_TRACK: "1",
      RESTATE_DISABLE_TELEMETRY: "true",
      RESTATE_BIND_IP: host,
      RESTATE_ADVERTISED_HOST: host,
      RESTATE_LOG_FILTER: "error",
      RESTATE_DEFAULT_NUM_PARTITIONS: `${os.availableParallelism()}`,
    },
  });
  process.on("exit", () => {
    server.kill("SIGKILL");
    fs.rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  });
}

/**
 * @param {{get(name: string): Promise<number | null>, set(name: string, value: number): void}} state
 * @param {number} amount
 */
async function add(state, amount) {
  const total = amount + (await state.get("total") ?? 0);
  state.set("total", total);
  return total;
}

async function deployCounter() {
  const restate = fromNodePath("@restatedev/restate-sdk");
  const services = [restate.object({ name: "counter", handlers: { add } })];
  http2.createServer(restate.createEndpointHandler({ services, logger: () => {} })).listen(ports.handler, host);
  const body = JSON.stringify({ uri: `http://${host}:${ports.handler}` });
  for (let attempt = 0; attempt < 150; attempt += 1) {
    const reply = await fetch(`http://${host}:${ports.admin}/deployments`, { method: "POST", headers: json, body })
      .catch(() => null);
    if (reply?.ok) return;
    await sleep(200);
  }
  throw new Error("Restate did not start");
}

await startServer();
await deployCounter();
const client = http2.connect(`http://${host}:${ports.ingress}`);
await askActors(async (actor) => {
  const request = client.request({ ":method": "POST", ":path": `/counter/${actor}/add`, ...json }).end("1");
  const [[headers]] = await Promise.all([once(request, "response"), once(request.resume(), "end")]);
  if (headers[":status"] !== 200) throw new Error(`Restate answered ${headers[":status"]}`);
});
