import { rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import { inRoot } from "../../scripts/common/paths.ts";
import type { BenchmarkDefinition, Measurements } from "../harness/definition.ts";
import { bundleCommand } from "../harness/programs.ts";
import { measureCommandCpuTime } from "../harness/timing.ts";

/** The V8 flags of the `evenly` command. Without them, the baseline would spend most of its time optimizing WebAssembly. */
const v8Flags = ["--no-wasm-tier-up", "--no-wasm-dynamic-tiering", "--wasm-lazy-validation"];

/** The baseline script, which only opens the database and runs one query. */
const baselineScript = `
  import { enableCompileCache } from "node:module";
  enableCompileCache();
  const { PGlite } = await import("@electric-sql/pglite");
  const engine = await PGlite.create(process.argv[1]);
  const { rows } = await engine.query("select from journals limit 1");
  if (rows.length !== 1) throw new Error("evenly recorded no journal");
  await engine.close();`;

/** Measures one run of the bundled `evenly add` command on a local ledger, from process start to exit. */
export const addCommandBenchmark: BenchmarkDefinition = {
  name: "adding",
  figures: [
    {
      id: "ledger/local-add",
      unit: "ms",
      better: "less",
      target: { of: "ratio", limit: 1.3 },
    },
  ],
  async measure(rounds): Promise<Measurements> {
    const bundle = await bundleCommand("evenly");
    const directory = createTemporaryDirectory(join(tmpdir(), "evenly-adding-"));
    const timeNode = (...args: readonly string[]) =>
      measureCommandCpuTime([process.execPath, ...args], inRoot());
    const timeEvenly = (commandLine: string) =>
      timeNode(bundle, ...commandLine.split(" "), "--yes", "--data", directory);
    const measureRound = () => ({
      value: timeEvenly("add Dinner 90 EUR --paid Ann"),
      reference: timeNode(...v8Flags, "--input-type=module", "--eval", baselineScript, directory),
    });
    try {
      timeEvenly("group add Flat Ann Bea Carl");
      // The first round fills the compile cache.
      measureRound();
      return { figures: { "ledger/local-add": Array.from({ length: rounds }, measureRound) } };
    } finally {
      rmSync(directory, { recursive: true, force: true });
    }
  },
};
