import type { BuildRecord } from "./build-record.ts";
import type { Rebuild } from "./rebuild.ts";

/** Files in the directories with content hashes, of the types that a browser never opens as a page. SVG is not one. */
const assetName =
  /^(?:_astro|database)\/([\w@-][\w.@-]*\.(?:js|css|woff2?|png|jpe?g|webp|avif|wasm|packed))$/;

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
  const retained = new Set(extra.filter((name) => claimed.has(name) && assetName.test(name)));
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
