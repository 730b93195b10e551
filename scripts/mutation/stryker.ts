import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import { z } from "zod";
import { inRoot } from "../common/paths.ts";
import { installOnDemand } from "../dependencies/install-on-demand.ts";
import type { LoadedTarget } from "./targets.ts";

/** The part of Stryker's JSON report that is read here. A report with a pending mutant is incomplete, and is rejected. */
const reportSchema = z.object({
  files: z.record(
    z.string(),
    z.object({
      mutants: z.array(
        z.object({
          status: z.enum([
            "Killed",
            "Timeout",
            "Survived",
            "NoCoverage",
            "RuntimeError",
            "CompileError",
            "Ignored",
          ]),
        }),
      ),
    }),
  ),
  testFiles: z.record(z.string(), z.object({ tests: z.array(z.object({ name: z.string() })) })),
});

export type StrykerReport = z.infer<typeof reportSchema>;

/** Runs Stryker on a target, installing it if necessary. Its reports go to `build/mutation/<target>/`. */
export function runStryker({ name, files }: LoadedTarget): Result<StrykerReport, string> {
  const packages = path.join(installOnDemand("scripts/stryker", "Stryker"), "@stryker-mutator");
  const directory = inRoot("build", "mutation", name);
  const configPath = path.join(directory, "stryker.json");
  const reportPath = path.join(directory, "report.json");
  const config = {
    mutate: files,
    testRunner: "vitest",
    plugins: [path.join(packages, "vitest-runner", "dist", "src", "index.js")],
    vitest: { configFile: "scripts/mutation/vitest.config.ts", related: false },
    ignorePatterns: ["/artifacts", "/build", "/dist", "/tests/release"],
    tempDirName: path.join(directory, "sandboxes"),
    disableTypeChecks: false,
    // A timeout counts as detected, so a busy machine must not cause one. Stryker stops most infinite loops sooner, by
    // counting how often the mutant is executed.
    timeoutMS: 120_000,
    dryRunTimeoutMinutes: 60,
    reporters: ["progress", "clear-text", "json", "html"],
    clearTextReporter: { logTests: false, reportTests: false },
    jsonReporter: { fileName: reportPath },
    htmlReporter: { fileName: path.join(directory, "report.html") },
  };
  rmSync(directory, { recursive: true, force: true });
  mkdirSync(directory, { recursive: true });
  writeFileSync(configPath, JSON.stringify(config));
  const stryker = path.join(packages, "core", "bin", "stryker.js");
  const { status } = spawnSync(process.execPath, [stryker, "run", configPath], {
    cwd: inRoot(),
    // Each mutant runs in a new worker. The compile cache saves stripping the types again.
    env: {
      ...process.env,
      MUTATION_TARGET: name,
      NODE_COMPILE_CACHE: path.join(directory, "compile-cache"),
    },
    stdio: "inherit",
  });
  if (status !== 0) return failure(`Stryker could not test ${name}; see its output above`);
  return success(reportSchema.parse(JSON.parse(readFileSync(reportPath, "utf8"))));
}
