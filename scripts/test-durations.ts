import { writeFileSync } from "node:fs";
import path from "node:path";
import type { Reporter, TestModule, Vitest } from "vitest/node";

/** The time that each test file took in milliseconds, by its path relative to the project. */
export type FileDurations = Readonly<Record<string, number>>;

const slowestFileCount = 10;

/**
 * A Vitest reporter that writes `FileDurations` to the file that `--outputFile.durations` names. Vitest's JSON report
 * omits imports and the first and last hooks, where tests start their servers and browsers.
 */
// biome-ignore lint/style/noDefaultExport: Vitest constructs the default export of a reporter.
export default class DurationsReporter implements Reporter {
  #config: Vitest["config"] | undefined;

  onInit({ config }: Vitest): void {
    this.#config = config;
  }

  onTestRunEnd(modules: readonly TestModule[]): void {
    const { root = "", outputFile } = this.#config ?? {};
    const file = typeof outputFile === "object" ? outputFile["durations"] : undefined;
    if (file === undefined) throw new Error("the reporter needs --outputFile.durations");
    const durations = modules.map((module) => {
      const { collectDuration, duration } = module.diagnostic();
      return [path.relative(root, module.moduleId), collectDuration + duration];
    });
    writeFileSync(file, JSON.stringify(Object.fromEntries(durations)));
  }
}

/** Returns a heading and one line for each of the slowest files, slowest first. */
export function formatSlowestFiles(durations: FileDurations): readonly string[] {
  const lines = Object.entries(durations)
    .sort(([, left], [, right]) => right - left)
    .slice(0, slowestFileCount)
    .map(([file, milliseconds]) => `${(milliseconds / 1000).toFixed(1).padStart(7)} s  ${file}`);
  return lines.length === 0 ? [] : ["Slowest test files:", ...lines];
}
