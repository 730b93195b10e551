import type { PublishedCopy } from "./copy.ts";
import { sumsName } from "./names.ts";

// The copy of an Astro site is in a directory such as receipts/. `--save` also writes its list at the top of the
// download, so that `sha256sum --check SHA256SUMS` works there.

/** Returns the copy's `SHA256SUMS` with paths from the top of its site, or undefined if the copy is at the top. */
async function formatTopChecksums(copy: PublishedCopy): Promise<string | undefined> {
  const { site } = copy;
  const bytes = site && (await copy.read(sumsName).catch(() => undefined));
  if (site === undefined || bytes === undefined) return undefined;
  return new TextDecoder()
    .decode(bytes)
    .replaceAll(/^[0-9a-f]{64} [ *]/gm, (start) => `${start}${site.path}/`);
}

/** Returns whether a file of a directory is that list, unchanged. */
export async function isTopChecksums(copy: PublishedCopy, name: string): Promise<boolean> {
  if (name !== `/${sumsName}`) return false;
  const bytes = await copy.read(name).catch(() => undefined);
  return (
    bytes !== undefined && new TextDecoder().decode(bytes) === (await formatTopChecksums(copy))
  );
}

/** Writes that list into a download, unless the site has a file of that name. Node only. */
export async function saveTopChecksums(saved: PublishedCopy): Promise<void> {
  const text = await formatTopChecksums(saved);
  if (text === undefined) return;
  const { writeFile } = await import("node:fs/promises");
  await writeFile(`${saved.address}/${sumsName}`, text, { flag: "wx" }).catch((error: unknown) => {
    if (Object(error).code !== "EEXIST") throw error;
  });
}
