import type { Run } from "@receipts/formats/engine/manifest.ts";
import { everyFile, matchesGlob } from "../paths/globs.ts";

/** Returns why a run is not known to read one of its inputs, if that is so. */
export function getUnreadReason(name: string, run: Run): string | undefined {
  if (isGuessed(name, run)) return "only the glob ** matches it";
  return run.unread?.includes(name) ? "no run is known to read its content" : undefined;
}

/** Returns whether only the glob `**` of a run matches a file. */
export function isGuessed(name: string, { globs = [] }: Run): boolean {
  const isOwnMatch = (glob: string) => glob !== everyFile && matchesGlob(glob, name);
  return globs.includes(everyFile) && !globs.some(isOwnMatch);
}
