import { benchmarkSubjects } from "@receipts/formats/site/benchmark.ts";
import { runBenchmark } from "./assemble.ts";
import { loadBenchmarks } from "./subjects.ts";

/**
 * Runs the benchmarks of one subject (an area of the project, such as `ledger`) in a separate process, so that JIT
 * optimizations for one subject cannot affect another. The arguments are the subject, the number of rounds and the
 * benchmark names. Notifies the parent when each benchmark starts and ends.
 */

const [subjectName, rounds, ...names] = process.argv.slice(2);
const subject = benchmarkSubjects.find((candidate) => candidate === subjectName);
if (subject === undefined || process.send === undefined) {
  throw new Error("this module must be started by bench.ts");
}
// Exit when the parent disconnects.
process.once("disconnect", () => process.exit(1));
const send = process.send.bind(process);
const notifyParent = (message: object) =>
  new Promise<void>((resolve) => send(message, () => resolve()));
for (const benchmark of await loadBenchmarks(subject)) {
  if (!names.includes(benchmark.name)) continue;
  await notifyParent({ started: benchmark.name });
  await notifyParent({
    ended: benchmark.name,
    outcome: await runBenchmark(benchmark, Number(rounds)),
  });
}
process.exit(0);
