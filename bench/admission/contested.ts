import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { bundlePrograms } from "../../scripts/programs/kept-bundles.ts";
import { type Found, type Part, paired } from "../harness/part.ts";
import { inTurnsByClock } from "../harness/timing.ts";
import { batchOf, sourcesWith } from "./ledger.ts";

const operations = 80_000;
const accounts = 10_000;

/** Initial balances: one that leaves a third of the transfers out, and one that is enough for all. */
const balances = { contested: 60, plenty: 1000 };

/** Measures the bundled command on a batch that requests more than the accounts hold. */
export const contestedPart: Part = {
  name: "contested",
  slow: true,
  roundsMax: 3,
  figures: [
    {
      id: "admission/contested",
      title: {
        en: "`yichus admit` of 80,000 transfers, a third of them left out",
        ja: "振替 80,000 件の `yichus admit`（三分の一は見送り）",
      },
      unit: "s",
      better: "less",
      reference: { en: "the same transfers, all admitted", ja: "同じ振替をすべて受理" },
      target: { of: "value", limit: 6 },
    },
  ],
  async measure(rounds): Promise<Found> {
    const bundle = (await bundlePrograms(["yichus"])).get("yichus");
    if (bundle === undefined) throw new Error("there is no bundle of yichus");
    const folder = mkdtempSync(join(tmpdir(), "contested-"));
    try {
      const batch = join(folder, "batch.json");
      writeFileSync(batch, batchOf(operations, accounts));
      const admitting = (name: keyof typeof balances) => {
        const files = sourcesWith(accounts, { balance: balances[name] }).map(({ path, text }) => {
          const file = join(folder, `${name}-${path}`);
          writeFileSync(file, text);
          return file;
        });
        const words = [bundle, "admit", ...files, "--batch", batch];
        return () => execFileSync(process.execPath, words, { stdio: ["ignore", "ignore", "pipe"] });
      };
      const turns = [admitting("contested"), admitting("plenty")];
      const [contested, plenty] = await inTurnsByClock(turns, rounds);
      const seconds = (times: readonly number[] | undefined) => times?.map((ms) => ms / 1000);
      return { figures: { "admission/contested": paired(seconds(contested), seconds(plenty)) } };
    } finally {
      rmSync(folder, { recursive: true });
    }
  },
};
