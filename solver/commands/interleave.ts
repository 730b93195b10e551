import type { CommandContext } from "@receipts/command-line/context.ts";
import { runInterleavingCheck } from "../interleaving/run-check.ts";
import { formatLintHint } from "./lint-hint.ts";
import { readSources, readText } from "./sources.ts";
import { reportErrors } from "./task-result.ts";

type InterleaveOptions = {
  readonly paths: readonly string[];
  readonly scenario: string;
  readonly result: string | undefined;
  readonly replay: string | undefined;
  readonly bound: number;
  readonly format: "text" | "json";
  readonly warn: boolean;
};

/** Runs `yichus interleave` and returns its exit status. */
export async function runInterleaveCommand(
  options: InterleaveOptions,
  context: CommandContext,
): Promise<number> {
  const { files } = context;
  const loaded = readSources(files, options.paths);
  if (!loaded.ok) return reportErrors(context, loaded.error);
  const scenario = readText(files, options.scenario);
  if (!scenario.ok) return reportErrors(context, [scenario.error]);
  const replay = options.replay === undefined ? undefined : readText(files, options.replay);
  if (replay !== undefined && !replay.ok) return reportErrors(context, [replay.error]);
  const { problems, diagnostics, result, text, status } = await runInterleavingCheck({
    sources: loaded.value,
    scenario: scenario.value,
    replay: replay?.value,
    options: {
      lints: options.warn ? "warn" : "error",
      bound: options.bound,
      onStage: context.progress,
    },
  });
  if (problems !== "") context.error(problems);
  if (result === undefined) {
    context.error(formatLintHint(diagnostics));
    return status;
  }
  context.write([{ path: options.result, text: result }]);
  context.out(options.format === "json" ? result : text);
  return status;
}
