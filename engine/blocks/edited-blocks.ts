import { sha256 } from "../bytes.ts";
import { findBlockScript } from "../paths/block-scripts.ts";
import { readProjectFile } from "../project.ts";
import { type ChangeCheck, checkAfterSave } from "../watch/saved-files.ts";
import type { PostBlock } from "./parse-post.ts";
import { readBlocks } from "./posts.ts";
import type { ProjectBlocks } from "./project-blocks.ts";

/** Returns, by script, a check of whether its post now has other code. Prose does not count. */
export function trackScripts({ blocks, runs }: ProjectBlocks): ReadonlyMap<string, ChangeCheck> {
  const parsed = new Map<string, Promise<readonly PostBlock[]>>();
  const parse = (file: string) => {
    const bytes = readProjectFile(file) ?? Buffer.of();
    const key = file + sha256(bytes);
    const parts = parsed.get(key) ?? readBlocks(file, bytes.toString(), runs);
    parsed.set(key, parts);
    return parts;
  };
  return new Map(
    blocks.map(({ id, file, script, parts }) => {
      const compare = async () =>
        encodeParts((await parse(file)).filter((part) => part.id === id)) !== encodeParts(parts);
      return [script, checkAfterSave(file, compare)];
    }),
  );
}

/**
 * Returns, by run ID, why a preview does not execute a script: it has the code of an earlier preview, which is neither
 * accepted nor in a usable block. The author may have deleted that block because it never ends.
 */
export function findAbandonedRuns({
  blocks,
  runs,
  problems,
}: ProjectBlocks): ReadonlyMap<string, string> {
  const abandoned = runs.filter((run) => {
    const isOwn = ({ id }: { readonly id: string }) => id === run.id;
    const script = problems.some(isOwn) && !blocks.some(isOwn) && findBlockScript(run);
    return script && sha256(readProjectFile(script.name) ?? Buffer.of()) !== script.digest?.sha256;
  });
  return new Map(
    abandoned.map(({ id }) => [id, "was not executed, because its script is outdated"]),
  );
}

function encodeParts(parts: readonly PostBlock[]): string {
  const isRecorded = parts.some(
    ({ options }) => options.includes("recorded") || options.includes("network"),
  );
  return JSON.stringify([parts[0]?.script, isRecorded, parts.map(({ code }) => code).join("")]);
}
