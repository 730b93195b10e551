import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import path from "node:path";
import { brotliDecompressSync, gunzipSync } from "node:zlib";
import { unzipSync } from "fflate";
import { manifestName } from "../audit/standalone/names.ts";
import { sha256 } from "../bytes.ts";
import { formatPath } from "../ownership/owned-directory.ts";
import { listReplacedFiles } from "../ownership/publish-target.ts";
import { findWithheldDigests } from "../privacy/withheld-files.ts";
import { root } from "../project.ts";
import { getOutputFiles } from "../runs/execution/execution.ts";
import { getComparableBytes, getContentDigest } from "../runs/inputs/content.ts";
import type { RerunResult } from "../runs/report/rerun-result.ts";
import { UnusableFileError } from "../unusable-file.ts";
import { createTextFinder } from "./withheld-text.ts";

const decodedBytesMax = 256 * 1024 * 1024;
const emptyDigest = sha256(Buffer.alloc(0));

/**
 * Throws if a file of the site, which publishing the files `published` into `copy` leaves in place, discloses a withheld
 * file. Returns a warning for each file that may.
 */
export function checkWithheldCopies(
  top: string,
  copy: string,
  { after, executions }: Pick<RerunResult, "after" | "executions">,
  published: ReadonlyMap<string, Buffer>,
): readonly string[] {
  const withheld = findWithheldDigests(after.runs, root);
  if (withheld.size === 0 || !existsSync(top)) return [];
  const replaced = listReplacedFiles(copy);
  const findOriginal = (digests: readonly string[]) =>
    digests.flatMap((digest) => (digest === emptyDigest ? [] : (withheld.get(digest) ?? [])))[0];
  const findText = createTextFinder(
    readWithheldFiles(executions, withheld),
    [...published].flatMap(([name, bytes]) =>
      /^(?:artifacts|sources)\//.test(name) && mayHaveText(bytes) ? [bytes] : [],
    ),
  );
  const warnings: string[] = [];
  for (const name of readdirSync(top, { recursive: true, encoding: "utf8" }).sort()) {
    const file = path.join(top, name);
    if (replaced.has(file) || !existsSync(file) || !statSync(file).isFile()) continue;
    const bytes = readFileSync(file);
    const contents = listContents(name, bytes);
    const refuse = (problem: string) =>
      new UnusableFileError(
        `${formatPath(top, name)}: ${problem}. Nothing was published. Delete it and exclude it from the site's build, or make the original public with accept --publish.`,
      );
    const copied = findOriginal(contents.map((content) => sha256(content)));
    if (copied !== undefined) throw refuse(`a copy of the withheld ${copied}`);
    const listed = findOriginal(
      listManifestDigests(name, bytes).filter((it) => !published.get(manifestName)?.includes(it)),
    );
    if (listed !== undefined) throw refuse(`a manifest with the digest of the withheld ${listed}`);
    const quoted = contents
      .filter(mayHaveText)
      .flatMap((content) => findText(content.toString("utf8", 0, decodedBytesMax)) ?? []);
    const certain = quoted.find(({ isCertain }) => isCertain);
    if (certain) throw refuse(`it contains the text of the withheld ${certain.name}`);
    warnings.push(
      ...quoted.map(
        (match) =>
          `${formatPath(top, name)}: warning: it may quote the withheld ${match.name}. Check it before you upload the site.`,
      ),
    );
  }
  return [...new Set(warnings)];
}

/** Returns the content of the withheld files by name, except for very large ones. `withheld` has their names by digest. */
function readWithheldFiles(
  executions: RerunResult["executions"],
  withheld: ReadonlyMap<string | undefined, string>,
): ReadonlyMap<string, Buffer> {
  const files = new Map<string, Buffer>();
  for (const execution of executions.values()) {
    for (const content of [
      ...execution.materials.values(),
      ...getOutputFiles(execution).values(),
    ]) {
      const name = withheld.get(getContentDigest(content));
      const bytes = name === undefined ? undefined : getComparableBytes(content);
      if (name !== undefined && bytes !== undefined) files.set(name, bytes);
    }
  }
  return files;
}

/** Returns a file's content, and the files that a build compressed into it or inlined as data URLs. */
function listContents(name: string, bytes: Buffer): readonly Buffer[] {
  const contents = [bytes, ...tryDecompress(name, bytes)];
  const inlined = contents.flatMap((content) => [
    ...content.toString("latin1", 0, decodedBytesMax).matchAll(/;base64,([\w+/]+)/g),
  ]);
  return [...contents, ...inlined.map(([, text = ""]) => Buffer.from(text, "base64"))];
}

function tryDecompress(name: string, bytes: Buffer): readonly Buffer[] {
  const options = { maxOutputLength: decodedBytesMax };
  try {
    if (/\.t?gz$/i.test(name)) return [gunzipSync(bytes, options)];
    if (/\.br$/i.test(name)) return [brotliDecompressSync(bytes, options)];
    return /\.zip$/i.test(name) ? unzip(bytes) : [];
  } catch {
    return [];
  }
}

function unzip(bytes: Buffer): readonly Buffer[] {
  let total = 0;
  const files = unzipSync(bytes, {
    filter: ({ originalSize }) => {
      total += originalSize;
      return total <= decodedBytesMax;
    },
  });
  return Object.values(files).map((file) => Buffer.from(file));
}

/** Returns whether a file is text or a tar archive, which stores its files as they are. */
function mayHaveText(bytes: Buffer): boolean {
  return !bytes.subarray(0, 1024).includes(0) || bytes.toString("latin1", 257, 262) === "ustar";
}

function listManifestDigests(name: string, bytes: Buffer): readonly string[] {
  return path.basename(name) === manifestName ? (bytes.toString().match(/[\da-f]{64}/g) ?? []) : [];
}
