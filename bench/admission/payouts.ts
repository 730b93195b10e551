import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import type { BenchmarkDefinition, Measurements } from "../harness/definition.ts";
import { bundleCommand } from "../harness/programs.ts";
import { measureCommandCpuTime } from "../harness/timing.ts";

const payoutCounts = { small: 20_000, large: 80_000 };
const sellerCount = 500;

/** Linear growth gives a ratio of 4, and quadratic growth 16. */
const target = { of: "ratio", limit: 5 } as const;

const rules = {
  operations: { transfer: { takes: ["source"], adds: ["target"], amount: "amount" } },
  limits: { "no overdraft": { atLeast: 0 } },
};

/**
 * Measures how `yichus admit` and `yichus verify-certificate` grow on a hot account. The payouts are sorted by amount,
 * so each deferral has its own shortfall, and its explanation names some of the last admitted payouts.
 */
export const payoutsBenchmark: BenchmarkDefinition = {
  name: "payouts",
  slow: true,
  roundsMax: 3,
  figures: [
    { id: "admission/payouts", unit: "s", better: "less", target },
    { id: "admission/payouts-certificate", unit: "s", better: "less", target },
  ],
  async measure(rounds): Promise<Measurements> {
    const bundle = await bundleCommand("yichus");
    const directory = createTemporaryDirectory(join(tmpdir(), "yichus-payouts-"));
    const [small, large] = [join(directory, "small"), join(directory, "large")];
    const measureCommand = (commandLine: string) => {
      const command = [process.execPath, bundle, ...commandLine.split(" ")];
      return Array.from({ length: rounds }, () => ({
        value: measureCommandCpuTime(command, large) / 1000,
        reference: measureCommandCpuTime(command, small) / 1000,
      }));
    };
    try {
      writePayouts(small, payoutCounts.small);
      writePayouts(large, payoutCounts.large);
      return {
        figures: {
          "admission/payouts": measureCommand(
            "admit rules.json --batch payouts.csv --state state.csv --result result.json",
          ),
          "admission/payouts-certificate": measureCommand("verify-certificate result.json"),
        },
      };
    } finally {
      rmSync(directory, { recursive: true, force: true });
    }
  },
};

/** Writes payouts that rise geometrically from 1,000 to 1,000,000, from an account that covers half of their total. */
function writePayouts(directory: string, count: number): void {
  const amounts = Array.from({ length: count }, (_, n) => Math.round(1000 ** (1 + n / count)));
  const funds = Math.floor(amounts.reduce((sum, amount) => sum + amount) / 2);
  const sellers = Array.from({ length: sellerCount }, (_, n) => `seller${n},0`);
  const payouts = amounts.map((amount, n) => `p${n},treasury,seller${n % sellerCount},${amount}`);
  const write = (name: string, lines: readonly string[]) =>
    writeFileSync(join(directory, name), `${lines.join("\n")}\n`);
  mkdirSync(directory);
  write("rules.json", [JSON.stringify(rules)]);
  write("state.csv", ["key,balance", `treasury,${funds}`, ...sellers]);
  write("payouts.csv", ["id,source,target,amount", ...payouts]);
}
