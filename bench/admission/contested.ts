import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { bundlePrograms } from "../../scripts/programs/bundle-cache.ts";
import { type BenchmarkDefinition, type Measurements, pairSamples } from "../harness/definition.ts";
import { timeAlternatingWallClock } from "../harness/timing.ts";
import { createLedgerSources, generateBatch } from "./workload.ts";

const operationCount = 80_000;
const accountCount = 10_000;

/**
 * The initial balance of each account. With `contested`, a third of the transfers are deferred for lack of funds. With
 * `plenty`, all of them are admitted.
 */
const initialBalances = { contested: 60, plenty: 1000 };

/** Measures the bundled `yichus admit` command on a batch whose transfers request more money than the accounts hold. */
export const contestedBenchmark: BenchmarkDefinition = {
  name: "contested",
  slow: true,
  roundsMax: 3,
  figures: [
    {
      id: "admission/contested",
      title: {
        en: "`yichus admit` of 80,000 transfers, a third of them left out",
        ja: "振替 80,000 件の `yichus admit`（3分の1は見送り）",
      },
      unit: "s",
      better: "less",
      reference: { en: "the same transfers, all admitted", ja: "同じ振替をすべて受理" },
      target: { of: "value", limit: 6 },
    },
  ],
  async measure(rounds): Promise<Measurements> {
    const bundle = (await bundlePrograms(["yichus"])).get("yichus");
    if (bundle === undefined) throw new Error("there is no bundle of yichus");
    const directory = mkdtempSync(join(tmpdir(), "contested-"));
    try {
      const batchFile = join(directory, "batch.json");
      writeFileSync(batchFile, generateBatch(operationCount, accountCount));
      const createAdmitTask = (scenario: keyof typeof initialBalances) => {
        const files = createLedgerSources(accountCount, { balance: initialBalances[scenario] }).map(
          ({ path, text }) => {
            const file = join(directory, `${scenario}-${path}`);
            writeFileSync(file, text);
            return file;
          },
        );
        const args = [bundle, "admit", ...files, "--batch", batchFile];
        return () => execFileSync(process.execPath, args, { stdio: ["ignore", "ignore", "pipe"] });
      };
      const tasks = [createAdmitTask("contested"), createAdmitTask("plenty")];
      const [contestedTimes, uncontestedTimes] = await timeAlternatingWallClock(tasks, rounds);
      const toSeconds = (times: readonly number[] | undefined) => times?.map((ms) => ms / 1000);
      return {
        figures: {
          "admission/contested": pairSamples(
            toSeconds(contestedTimes),
            toSeconds(uncontestedTimes),
          ),
        },
      };
    } finally {
      rmSync(directory, { recursive: true });
    }
  },
};
