import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { quoteArgument } from "@receipts/formats/text/quote-argument.ts";
import { isNotebook } from "../paths/block-scripts.ts";
import { listParents } from "../paths/globs.ts";
import type { Observation } from "../runs/discovery/observe.ts";
import { isUpgradable } from "../runs/recorded/upgrades.ts";

const scriptRunner = /\b(?:npm|pnpm|yarn|bun run|node --run)\b/;

/** Returns the advice to declare `package.json` if a recorded command seems to start one of its scripts. */
export function formatScriptAdvice(run: Run, { accesses }: Observation): readonly string[] {
  if (isNotebook(run)) return [];
  const programs = [...(accesses?.machine ?? [])]
    .filter(([, { uses }]) => uses.has("execute"))
    .map(([file]) => path.basename(file));
  if (run.recorded?.historical || !scriptRunner.test([...run.command, ...programs].join(" ")))
    return [];
  const nearest = [".", ...listParents(run.directory), run.directory]
    .map((directory) => path.posix.join(directory, "package.json"))
    .findLast((file) => run.materials.some(({ name }) => name === file));
  if (nearest === undefined || !isUpgradable(run, nearest)) return [];
  const typed = quoteArgument(path.posix.relative(run.directory, nearest));
  return [
    `An edit of a script in ${nearest} only warns. To make every edit of that file fail the run, add it again with --reads ${typed}.`,
  ];
}
