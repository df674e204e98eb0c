#!/usr/bin/env node
// A long-running worker: inboxctl serve QUEUE --long-running --exec THIS
import { createInterface } from "node:readline";

/** @param {{payload: string}} job @param {AbortSignal} signal */
async function handle(job, signal) {
  signal.throwIfAborted(); // pass the signal on to fetch(), timers and so on
  return { length: job.payload.length };
}

/** @type {Map<number, AbortController>} */
const running = new Map();
console.log('{"ready":true}');
createInterface({ input: process.stdin }).on("line", async (line) => {
  const job = JSON.parse(line);
  if (job.cancel) return running.get(job.call)?.abort(job.cancel);
  const controller = new AbortController();
  running.set(job.call, controller);
  const answer = await handle(job, controller.signal).then(
    (result) => ({ outcome: "ack", result }),
    (error) => ({ outcome: "fail", reason: String(error) }));
  running.delete(job.call);
  console.log(JSON.stringify({ call: job.call, ...answer }));
});
