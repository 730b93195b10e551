import { spawnSync } from "node:child_process";
import { closeSync, mkdtempSync, openSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import * as z from "zod";
import type { BenchmarkDefinition, Measurements } from "../harness/definition.ts";
import { measureAdmission } from "./measure-admission.ts";
import { generateBatch, loadLedgerProgram } from "./workload.ts";

const operationCount = 1_000_000;
const accountCount = 10_000;

/** The measurements that the child process prints. */
const costSchema = z.strictObject({
  /** The thread's CPU time in milliseconds for the admission (`thread`) and for the greedy baseline (`reference`). */
  thread: z.number(),
  reference: z.number(),
  /** The process's peak memory (`peak`) and the size of the batch's JSON text (`text`), in bytes. */
  peak: z.number(),
  text: z.number(),
});

/** Measures a million transfers in a separate process, so that the peak memory reflects only this workload. */
export const millionBenchmark: BenchmarkDefinition = {
  name: "million",
  slow: true,
  roundsMax: 1,
  figures: [
    {
      id: "admission/million",
      unit: "s",
      better: "less",
      target: { of: "value", limit: 15 },
    },
    {
      id: "admission/million-memory",
      unit: "MB",
      better: "less",
      target: { of: "value", limit: 3000 },
    },
  ],
  measure(rounds): Measurements {
    const costs = Array.from({ length: rounds }, measureInChildProcess);
    return {
      figures: {
        "admission/million": costs.map((cost) => ({
          value: cost.thread / 1000,
          reference: cost.reference / 1000,
        })),
        "admission/million-memory": costs.map((cost) => ({
          value: cost.peak / 1e6,
          reference: cost.text / 1e6,
        })),
      },
    };
  },
};

function measureInChildProcess() {
  const child = spawnSync(process.execPath, [fileURLToPath(import.meta.url), "run"], {
    encoding: "utf8",
  });
  if (child.status !== 0) throw new Error(child.stderr);
  return costSchema.parse(JSON.parse(child.stdout));
}

function measureMillionTransfers(): z.infer<typeof costSchema> {
  const directory = mkdtempSync(join(tmpdir(), "million-"));
  try {
    const input = {
      program: loadLedgerProgram(accountCount),
      batch: generateBatch(operationCount, accountCount),
    };
    const resultFd = openSync(join(directory, "admission.json"), "w");
    const { value, reference } = measureAdmission(input, (chunk) => writeFileSync(resultFd, chunk));
    closeSync(resultFd);
    const peak = process.resourceUsage().maxRSS * 1024;
    return { thread: value, reference, peak, text: Buffer.byteLength(input.batch) };
  } finally {
    rmSync(directory, { recursive: true });
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url) && process.argv[2] === "run") {
  process.stdout.write(`${JSON.stringify(measureMillionTransfers())}\n`);
}
