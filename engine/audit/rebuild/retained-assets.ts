import type { BuildRecord } from "./build-record.ts";
import type { Rebuild } from "./rebuild.ts";

/**
 * The files that a deploy may retain: those in the directories with content hashes, of a type that a browser never opens
 * as a page. SVG is not such a type.
 */
export const retainableName =
  /^(?:_astro|database)\/[\w@-][\w.@-]*\.(?:js|css|woff2?|png|jpe?g|webp|avif|wasm|packed)$/;

/**
 * Returns the files among `extra` that may be left from an earlier deploy. The copy's word is not enough: such a file
 * must also be an asset that no file of the rebuild names, so that no current page loads it.
 */
export async function findRetainedAssets(
  extra: readonly string[],
  { files }: BuildRecord,
  rebuild: Rebuild,
): Promise<ReadonlySet<string>> {
  const claimed = new Set(files.flatMap(({ name, isRetained }) => (isRetained ? name : [])));
  const retained = new Set(extra.filter((name) => claimed.has(name) && retainableName.test(name)));
  if (retained.size === 0) return retained;
  for (const file of rebuild.digests.keys()) {
    const text = Buffer.from((await rebuild.copy.read(file)) ?? []).toString("latin1");
    for (const [word] of text.matchAll(/[\w.@-]+/g)) {
      if (!word.includes(".")) continue;
      retained.delete(`_astro/${word}`);
      retained.delete(`database/${word}`);
    }
  }
  return retained;
}
