// pg-boss, with large batches and no wait after a full one.
import { Run, fromNodePath, url } from "./load.mjs";

const { PgBoss } = fromNodePath("pg-boss");
const boss = await new PgBoss({ connectionString: url, useListenNotify: true }).start();
await boss.createQueue("jobs", { notify: true });
const run = new Run();
await boss.work(
  "jobs",
  { batchSize: 500, localConcurrency: 4, pollingIntervalSeconds: 0.5, burstWhenBatchFull: true },
  async (/** @type {{data: import("./load.mjs").Job}[]} */ jobs) => jobs.forEach((job) => run.handle(job.data)),
);
await run.batches((jobs) => boss.insert("jobs", jobs.map((data) => ({ data }))));
