import { inRoot } from "../../scripts/common/paths.ts";
import type { BenchmarkDefinition, Measurements, Sample } from "../harness/definition.ts";
import { bundleCommand } from "../harness/programs.ts";
import { measureCommandCpuTime } from "../harness/timing.ts";

const nodeBaselineFields = {
  unit: "ms",
  better: "less",
} as const;

/** Measures the bundled `yichus admit` command, as shipped in its npm package, on the demo's sample batch. */
export const startupBenchmark: BenchmarkDefinition = {
  name: "starting",
  figures: [
    {
      id: "language/cold-start",
      ...nodeBaselineFields,
      target: { of: "ratio", limit: 3 },
    },
  ],
  async measure(rounds): Promise<Measurements> {
    const bundle = await bundleCommand("yichus");
    const files = ["ledger.bosatsu", "ledger.spec.bosatsu", "ledger_handlers.bosatsu"];
    const command = [process.execPath, bundle, "admit", ...files, "--batch", "batch-sample.json"];
    const demoDirectory = inRoot("content", "demos", "admission");
    return {
      figures: { "language/cold-start": measureStartup(command, demoDirectory, rounds * 4) },
    };
  },
};

/** Measures `yichus --help` in a checkout of this repository, as the README starts it: from `node_modules/.bin`, without npx. */
export const checkoutBenchmark: BenchmarkDefinition = {
  name: "checkout",
  figures: [
    {
      id: "language/checkout-start",
      ...nodeBaselineFields,
      target: { of: "ratio", limit: 8 },
    },
  ],
  measure: (rounds) => ({
    figures: {
      "language/checkout-start": measureStartup(
        [inRoot("node_modules", ".bin", "yichus"), "--help"],
        inRoot(),
        rounds,
      ),
    },
  }),
};

/**
 * Times a command alternately with an empty Node process, which is the baseline (`reference`). An initial unmeasured
 * run fills the compile cache.
 */
function measureStartup(
  command: readonly string[],
  cwd: string,
  rounds: number,
): readonly Sample[] {
  measureCommandCpuTime(command, cwd);
  return Array.from({ length: rounds }, () => ({
    value: measureCommandCpuTime(command, cwd),
    reference: measureCommandCpuTime([process.execPath, "-e", "0"], cwd),
  }));
}
