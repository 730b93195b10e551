import type { PublishedCopy } from "./copy.ts";
import { sumsName } from "./names.ts";
import type { AuditReport } from "./report.ts";

// The copy of an Astro site is in a directory such as receipts/. `--save` also writes its list at the top of the
// download, so that `sha256sum --check SHA256SUMS` works there.

/** `--save` adds this note to a download that lacks files which the host does not serve. Its text is fixed. */
const noteName = "receipts-download.txt";
const noteText =
  "audit.mjs --save downloaded this directory. It lacks the files that the host does not serve, such as _headers.\n";

/** Returns whether a copy is a URL or a download of one, and so may lack the host's configuration. */
export async function isFromHost(copy: PublishedCopy): Promise<boolean> {
  return copy.list === undefined || (await readText(copy.site?.top ?? copy, noteName)) === noteText;
}

/** Returns the copy's `SHA256SUMS` with paths from the top of its site, or undefined if the copy is at the top. */
async function formatTopChecksums(copy: PublishedCopy): Promise<string | undefined> {
  const { site } = copy;
  const bytes = site && (await copy.read(sumsName).catch(() => undefined));
  if (site === undefined || bytes === undefined) return undefined;
  return new TextDecoder()
    .decode(bytes)
    .replaceAll(/^[0-9a-f]{64} [ *]/gm, (start) => `${start}${site.path}/`);
}

/** Returns whether a file of a directory is one that `--save` added, unchanged. */
export async function isSavedFile(copy: PublishedCopy, name: string): Promise<boolean> {
  if (name === (copy.site ? `/${noteName}` : noteName))
    return (await readText(copy, name)) === noteText;
  if (name !== `/${sumsName}`) return false;
  const text = await readText(copy, name);
  return text !== undefined && text === (await formatTopChecksums(copy));
}

/** Adds the list and the note to a download, unless the site has files of those names. Node only. */
export async function finishDownload(saved: PublishedCopy, report: AuditReport): Promise<void> {
  const { writeFile } = await import("node:fs/promises");
  const add = (name: string, text: string) =>
    writeFile(`${saved.address}/${name}`, text, { flag: "wx" }).catch((error: unknown) => {
      if (Object(error).code !== "EEXIST") throw error;
    });
  const checksums = await formatTopChecksums(saved);
  if (checksums !== undefined) await add(sumsName, checksums);
  if (report.notChecked.some(({ gap }) => gap === "kept by the host"))
    await add(noteName, noteText);
}

async function readText(copy: PublishedCopy, name: string): Promise<string | undefined> {
  const bytes = await copy.read(name).catch(() => undefined);
  return bytes && new TextDecoder().decode(bytes);
}
