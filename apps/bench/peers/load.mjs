// The loads of the programs in the parent folder, for other systems.
import { createRequire } from "node:module";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";

/** @typedef {{sent: number, padding: string}} Job */
/** @typedef {{query(statement: string | object, values?: unknown[]): Promise<unknown>}} Client */

const batchSize = 500;
const backlog = 5000;
const producers = 8;

/** Finds packages through NODE_PATH, which `import` ignores. */
export const fromNodePath = createRequire(import.meta.url);

export const { values: options, positionals: [url, load] } = parseArgs({
  allowPositionals: true,
  options: {
    "warm-up": { type: "string", default: "2" },
    seconds: { type: "string", default: "4" },
    actors: { type: "string", default: "1000" },
    "in-flight": { type: "string", default: "200" },
    gap: { type: "string", default: "10" },
    tuned: { type: "boolean", default: false },
  },
});

/** @returns {Job} */
const newJob = () => ({ sent: performance.now(), padding: "x".repeat(100) });

/** One measurement. Each load prints its rate and median delay, and exits. */
export class Run {
  #begin = performance.now() + 1000 * Number(options["warm-up"]);
  #end = this.#begin + 1000 * Number(options.seconds);
  #done = 0;
  /** @type {number[]} */
  #delays = [];

  /** @param {Job} job */
  handle = (job) => {
    const now = performance.now();
    this.#done += 1;
    if (now > this.#begin && now < this.#end) this.#delays.push(now - job.sent);
  };

  /** @param {(jobs: Job[]) => Promise<unknown>} add */
  batches(add) {
    return this.#keepBacklog(1, batchSize, () => add(Array.from({ length: batchSize }, newJob)));
  }

  /**
   * Enqueues each job in a transaction of the application.
   * @param {(client: Client, job: Job) => Promise<unknown>} add
   */
  transactions(add) {
    const pool = new (fromNodePath("pg").Pool)({ connectionString: url, max: producers });
    return this.#keepBacklog(producers, 1, async () => {
      const client = await pool.connect();
      await client.query("BEGIN");
      await add(client, newJob());
      await client.query("COMMIT");
      client.release();
    });
  }

  /** @param {(job: Job) => Promise<unknown>} add */
  paced(add) {
    return this.#repeat(1, () => add(newJob()).then(() => sleep(Number(options.gap) * (0.5 + Math.random()))));
  }

  /** @param {(job: Job) => Promise<unknown>} ask */
  requests(ask) {
    return this.#repeat(Number(options["in-flight"]), async () => {
      const job = newJob();
      await ask(job);
      this.handle(job);
    });
  }

  /**
   * @param {number} loops
   * @param {number} count the jobs that each call of `add` adds
   * @param {() => Promise<unknown>} add
   */
  #keepBacklog(loops, count, add) {
    let added = 0;
    return this.#repeat(loops, () => {
      if (added >= this.#done + backlog) return sleep(5);
      added += count;
      return add();
    });
  }

  /**
   * @param {number} loops
   * @param {() => Promise<unknown>} step
   */
  async #repeat(loops, step) {
    await Promise.all(Array.from({ length: loops }, async () => {
      while (performance.now() < this.#end) await step();
    }));
    const delays = this.#delays.sort((a, b) => a - b);
    if (delays.length === 0) throw new Error("no work ended after the warm-up");
    const rate = delays.length / Number(options.seconds);
    console.log(`per_second=${rate.toFixed(0)} ms=${delays[delays.length >> 1].toFixed(2)}`);
    process.exit(0);
  }
}

/**
 * Asks the actors in turn. The warm-up begins when every actor exists.
 * @param {(actor: number) => Promise<unknown>} ask
 */
export async function askActors(ask) {
  const actors = Number(options.actors);
  let sent = 0;
  const askNext = () => ask(sent++ % actors);
  while (sent < actors) await Promise.all(Array.from({ length: 20 }, askNext));
  await new Run().requests(askNext);
}
