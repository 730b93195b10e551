import type { World } from "@receipts/command-line/world.ts";
import { answerInquiry } from "../interleaving/answer.ts";
import { reportFaults } from "./refusal.ts";
import { readSources, readText } from "./sources.ts";

type Options = {
  readonly paths: readonly string[];
  readonly scenario: string;
  readonly result: string | undefined;
  readonly replay: string | undefined;
  readonly bound: number;
  readonly format: "text" | "json";
  readonly warn: boolean;
};

/** Runs `yichus interleave` and returns its exit status. */
export async function interleave(options: Options, world: World): Promise<number> {
  const { files } = world;
  const reading = readSources(files, options.paths);
  if (!reading.ok) return reportFaults(world, reading.faults);
  const scenario = readText(files, options.scenario);
  if (!scenario.ok) return reportFaults(world, [scenario.fault]);
  const replay = options.replay === undefined ? undefined : readText(files, options.replay);
  if (replay !== undefined && !replay.ok) return reportFaults(world, [replay.fault]);
  const { problems, result, text, status } = await answerInquiry({
    sources: reading.sources,
    scenario: scenario.source,
    replay: replay?.source,
    options: {
      lints: options.warn ? "warn" : "error",
      bound: options.bound,
      onStage: world.progress,
    },
  });
  if (problems !== "") world.error(problems);
  if (result === undefined) return status;
  world.write([{ path: options.result, text: result }]);
  world.out(options.format === "json" ? result : text);
  return status;
}
