import path from "node:path";
import { printLine } from "@receipts/command-line/terminal.ts";
import type { Reporter, TestModule } from "vitest/node";
import { root } from "../common/paths.ts";
import { formatTestTimes } from "./test-times.ts";

/** A Vitest reporter that prints where the time went. The JSON report would omit imports and `beforeAll` hooks. */
// biome-ignore lint/style/noDefaultExport: Vitest loads a reporter from its default export.
export default class TimeReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const times = modules.map((module) => {
      const { setupDuration, collectDuration, duration } = module.diagnostic();
      return {
        file: path.relative(root, module.moduleId),
        durationMs: setupDuration + collectDuration + duration,
      };
    });
    for (const line of formatTestTimes(times)) printLine(line);
  }
}
