// pg-boss, with large batches and no wait after a full one.
import { Run, load, fromNodePath, url } from "./load.mjs";

const { PgBoss } = fromNodePath("pg-boss");
const boss = await new PgBoss({ connectionString: url, useListenNotify: true }).start();
// Transactions that send NOTIFY commit one at a time.
await boss.createQueue("jobs", { notify: load !== "transactions" });
const run = new Run();
await boss.work(
  "jobs",
  { batchSize: 500, localConcurrency: 4, pollingIntervalSeconds: 0.5, burstWhenBatchFull: true },
  async (/** @type {{data: import("./load.mjs").Job}[]} */ jobs) => jobs.forEach((job) => run.handle(job.data)),
);
if (load === "transactions")
  await run.transactions((client, job) => boss.send("jobs", job, { db: { executeSql: client.query.bind(client) } }));
else await run.batches((jobs) => boss.insert("jobs", jobs.map((data) => ({ data }))));
