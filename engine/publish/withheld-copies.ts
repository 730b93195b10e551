import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import path from "node:path";
import { brotliDecompressSync, gunzipSync } from "node:zlib";
import { manifestName } from "../audit/standalone/names.ts";
import { sha256 } from "../bytes.ts";
import { formatPath } from "../ownership/owned-directory.ts";
import { listReplacedFiles } from "../ownership/publish-target.ts";
import { UnusableFileError } from "../unusable-file.ts";

const decompressors = new Map([
  [".gz", gunzipSync],
  [".br", brotliDecompressSync],
]);
const decodedBytesMax = 256 * 1024 * 1024;
const emptyDigest = sha256(Buffer.alloc(0));

/**
 * Throws if a file of the site, which publishing into `copy` leaves in place, discloses a withheld file. `withheld`
 * has their names by digest.
 */
export function checkWithheldCopies(
  top: string,
  copy: string,
  withheld: ReadonlyMap<string | undefined, string>,
  publicManifest: Buffer,
): void {
  if (withheld.size === 0 || !existsSync(top)) return;
  const replaced = listReplacedFiles(copy);
  const findOriginal = (digests: readonly string[]) =>
    digests.flatMap((digest) => (digest === emptyDigest ? [] : (withheld.get(digest) ?? [])))[0];
  for (const name of readdirSync(top, { recursive: true, encoding: "utf8" }).sort()) {
    const file = path.join(top, name);
    if (replaced.has(file) || !existsSync(file) || !statSync(file).isFile()) continue;
    const bytes = readFileSync(file);
    const copied = findOriginal(listContents(name, bytes).map((content) => sha256(content)));
    const listed = findOriginal(
      listManifestDigests(name, bytes).filter((digest) => !publicManifest.includes(digest)),
    );
    if (copied === undefined && listed === undefined) continue;
    throw new UnusableFileError(
      `${formatPath(top, name)}: ${copied === undefined ? "a manifest with the digest" : "a copy"} of the withheld ${copied ?? listed}. Nothing was published. Delete it and exclude it from the site's build, or make the original public with accept --publish.`,
    );
  }
}

/** Returns a file's content, and the files that a build compressed into it or inlined as data URLs. */
function listContents(name: string, bytes: Buffer): readonly Buffer[] {
  const plain = tryDecompress(name, bytes) ?? bytes;
  const inlined = plain.toString("latin1", 0, decodedBytesMax).matchAll(/;base64,([\w+/]+)/g);
  return [
    ...new Set([bytes, plain]),
    ...[...inlined].map(([, text = ""]) => Buffer.from(text, "base64")),
  ];
}

function tryDecompress(name: string, bytes: Buffer): Buffer | undefined {
  try {
    return decompressors.get(path.extname(name))?.(bytes, { maxOutputLength: decodedBytesMax });
  } catch {
    return undefined;
  }
}

function listManifestDigests(name: string, bytes: Buffer): readonly string[] {
  return path.basename(name) === manifestName ? (bytes.toString().match(/[\da-f]{64}/g) ?? []) : [];
}
