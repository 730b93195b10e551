import { isWithheld, type Run } from "@receipts/formats/engine/manifest.ts";
import { listRunOutputs } from "../../paths/outputs.ts";
import { formatFileArgument } from "../../privacy/accept-command.ts";
import { nameOutput } from "../../privacy/notices.ts";
import { isTrackedEnvFile } from "../../privacy/private-files.ts";
import { root } from "../../project.ts";
import type { Decision } from "../decision/decide.ts";

/** Returns a line that names the files that have become public, and one for those that have become withheld. */
export function formatSettingChanges({ accepted, choices }: Decision): readonly string[] {
  const [before, after] = [findMarks(accepted.before.runs), findMarks(accepted.after.runs)];
  return (["public", "withheld"] as const).flatMap((state) => {
    const names = [...after].flatMap(([name, now]) =>
      now === state && (before.get(name) ?? now) !== now ? name : [],
    );
    if (names.length === 0) return [];
    const advice = (state === "withheld" ? names : [])
      .filter((name) => !choices.withhold.includes(name) && isTrackedEnvFile(name, root))
      .map(
        (name) =>
          `If ${name} has no secret, publish it: npx --no -- receipts accept --publish ${formatFileArgument(name)}`,
      );
    return [`Now ${state}: ${names.join(", ")}`, ...advice];
  });
}

function findMarks(runs: readonly Run[]): ReadonlyMap<string, "public" | "withheld"> {
  const files = runs.flatMap((run) => [
    ...run.materials,
    ...listRunOutputs(run).map((output) => ({ ...output, name: nameOutput(run, output) })),
  ]);
  const withheld = new Set(files.filter(isWithheld).map(({ name }) => name));
  return new Map(files.map(({ name }) => [name, withheld.has(name) ? "withheld" : "public"]));
}
