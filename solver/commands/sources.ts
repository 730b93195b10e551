import type { FileReader } from "@receipts/command-line/context.ts";
import { listFilesUnder, normalizePath } from "@receipts/command-line/files.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import { decodeText } from "@receipts/formats/text/decode-text.ts";
import type { Source, SourceFile } from "../bosatsu/tree/source.ts";
import type { TaskResult } from "./task-result.ts";

/** The sources passed to a command, or one error message for each that cannot be read. */
export type ReadSourcesResult = TaskResult<readonly Source[]>;

/** The extension of source files. */
const extension = ".bosatsu";

/**
 * Reads the given files, and the `.bosatsu` files at any depth in the given directories. Paths are kept as the user
 * wrote them, but with `/` as the separator. A file that is named twice is read once.
 */
export function readSources(files: FileReader, paths: readonly string[]): ReadSourcesResult {
  const expansions = paths.map((rawPath) => expandPath(files, rawPath.replaceAll("\\", "/")));
  const byNormalizedPath = new Map<string, string>();
  for (const path of expansions.flatMap((it) => (it.ok ? it.value : []))) {
    const normalizedPath = normalizePath(path);
    if (!byNormalizedPath.has(normalizedPath)) byNormalizedPath.set(normalizedPath, path);
  }
  const readResults = [...byNormalizedPath.values()].map((path) => readText(files, path));
  const errors = [...expansions, ...readResults].flatMap((it) => (it.ok ? [] : [it.error]));
  if (errors.length > 0) return { ok: false, error: errors };
  return { ok: true, value: readResults.flatMap((it) => (it.ok ? [it.value] : [])) };
}

type PathExpansion = Result<readonly string[], string>;

function expandPath(files: FileReader, path: string): PathExpansion {
  const kind = files.kind(path);
  if (kind === undefined) return { ok: false, error: `${path}: no such file or directory.` };
  if (kind === "file") return { ok: true, value: [path] };
  const paths = listFilesUnder(path, extension, files);
  if (paths.length > 0) return { ok: true, value: paths };
  return { ok: false, error: `${path}: this directory contains no ${extension} files.` };
}

export type ReadTextResult = Result<SourceFile, string>;

/** Reads a text file. Its path is kept as the user wrote it, but with `/` as the separator. */
export function readText(
  files: FileReader,
  path: string,
  decode: (bytes: Uint8Array) => Result<string, string> = decodeText,
): ReadTextResult {
  const refuse = (reason: string) => failure(`${path}: cannot be read: ${reason}.`);
  const bytes = files.readBytes(path);
  if (!bytes.ok) return refuse(bytes.error);
  const text = decode(bytes.value);
  if (!text.ok) return refuse(text.error);
  return success({ path: path.replaceAll("\\", "/"), text: text.value, bytes: bytes.value });
}
