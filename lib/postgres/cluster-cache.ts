import { createHash } from "node:crypto";
import {
  chownSync,
  closeSync,
  constants,
  existsSync,
  fstatSync,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  type Stats,
  statSync,
  writeFileSync,
} from "node:fs";
import { homedir } from "node:os";
import { dirname, isAbsolute, join } from "node:path";
import { deleteAbandonedStaging } from "@receipts/disk/staging.ts";
import { replaceFiles } from "@receipts/disk/write.ts";

// A cached cluster is one file: a digest, a line of JSON that lists the entries, and the contents of the files.

/** Identifies a cached cluster. */
export type ClusterKey = {
  /** The file's name. A new cluster replaces an older one of the same name. */
  readonly name: string;
  /** Everything that the cluster depends on. The digest covers it. */
  readonly inputs: string;
};

/** A file and the range of its bytes in the contents, or a directory. */
type Entry = { readonly path: string; readonly range?: readonly [number, number] };

const digestBytes = 32;

/**
 * Creates `dataDirectory` from the cache, and gives it to `owner`. Throws if the cluster is missing, damaged or
 * outdated, or if another user could have written it: a cluster's settings can make the server run any program.
 */
export function restoreCluster(
  key: ClusterKey,
  dataDirectory: string,
  owner: { readonly uid?: number; readonly gid?: number },
): void {
  const file = readPrivateFile(join(openCacheDirectory(), key.name));
  const archive = file.subarray(digestBytes);
  if (!computeDigest(key, archive).equals(file.subarray(0, digestBytes)))
    throw new Error(`the cached cluster ${key.name} is damaged or outdated`);
  const contentsStart = archive.indexOf("\n") + 1;
  const entries: readonly Entry[] = JSON.parse(archive.toString("utf8", 0, contentsStart));
  const contents = archive.subarray(contentsStart);
  for (const { path, range } of entries) {
    const target = join(dataDirectory, path);
    if (range === undefined) mkdirSync(target, { mode: 0o700 });
    else writeFileSync(target, contents.subarray(...range), { mode: 0o600 });
    if (owner.uid !== undefined) chownSync(target, owner.uid, owner.gid ?? -1);
  }
}

/** Stores a cluster that no server has used, atomically. Throws if there is no private, writable cache directory. */
export function saveCluster(key: ClusterKey, dataDirectory: string): void {
  const cacheDirectory = openCacheDirectory();
  const archive = packCluster(dataDirectory);
  const content = Buffer.concat([computeDigest(key, archive), archive]);
  deleteAbandonedStaging(cacheDirectory);
  replaceFiles(cacheDirectory, [[key.name, content]], 0o600);
}

/** Returns this user's cache directory, and creates it if necessary. */
function openCacheDirectory(): string {
  const configured = process.env["XDG_CACHE_HOME"] ?? "";
  const base = isAbsolute(configured) ? configured : join(homedir(), ".cache");
  const directory = join(base, "yichus");
  if (!isAbsolute(directory)) throw new Error("this user has no home directory");
  for (const path of [base, directory].filter((each) => !existsSync(each))) {
    // Under sudo, HOME may belong to another user, who could not use a directory that root creates there.
    if (!isOwned(statSync(dirname(path)))) throw new Error(`${dirname(path)} has another owner`);
    // With `recursive`, it is no error if another process has just created the directory.
    mkdirSync(path, { mode: 0o700, recursive: true });
  }
  assertPrivate(directory, lstatSync(directory));
  return directory;
}

/** Reads a file through the descriptor that was checked, so that the file cannot be replaced in between. */
function readPrivateFile(path: string): Buffer {
  const descriptor = openSync(path, constants.O_RDONLY | constants.O_NOFOLLOW);
  try {
    assertPrivate(path, fstatSync(descriptor));
    return readFileSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
}

function assertPrivate(path: string, stats: Stats): void {
  if (!isOwned(stats) || stats.isSymbolicLink() || (stats.mode & 0o077) !== 0)
    throw new Error(`${path} is not private to this user`);
}

function isOwned({ uid }: Stats): boolean {
  return uid === process.geteuid?.();
}

function computeDigest({ inputs }: ClusterKey, archive: Buffer): Buffer {
  return createHash("sha256").update(`${inputs}\n`).update(archive).digest();
}

/** Packs a directory. Equal files are stored once, since a cluster's three databases are nearly identical. */
function packCluster(dataDirectory: string): Buffer {
  const contents: Buffer[] = [];
  const ranges = new Map<string, readonly [number, number]>();
  let size = 0;
  // A directory sorts before the files in it.
  const paths = ["", ...readdirSync(dataDirectory, { recursive: true, encoding: "utf8" }).sort()];
  const entries = paths.map((path): Entry => {
    const source = join(dataDirectory, path);
    if (lstatSync(source).isDirectory()) return { path };
    const bytes = readFileSync(source);
    const digest = createHash("sha256").update(bytes).digest("hex");
    const range = ranges.get(digest) ?? [size, size + bytes.length];
    if (!ranges.has(digest)) {
      ranges.set(digest, range);
      contents.push(bytes);
      size += bytes.length;
    }
    return { path, range };
  });
  return Buffer.concat([Buffer.from(`${JSON.stringify(entries)}\n`), ...contents]);
}
