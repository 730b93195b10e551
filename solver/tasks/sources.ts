import { filesUnder, normalized } from "@receipts/command-line/files.ts";
import type { Files } from "@receipts/command-line/world.ts";
import type { Source } from "../bosatsu/tree/source.ts";
import type { Refusal } from "./refusal.ts";

/** The sources that a command was given, or why they cannot be read, one sentence each. */
export type Reading = { readonly ok: true; readonly sources: readonly Source[] } | Refusal;

/** The extension of source files. */
const ending = ".bosatsu";

/**
 * Reads files, and the `.bosatsu` files of folders at any depth. Paths are as typed, with `/`, and a file
 * that is named twice is read once. A file must be UTF-8.
 */
export function readSources(files: Files, paths: readonly string[]): Reading {
  const found = paths.map((typed) => filesAt(files, typed.replaceAll("\\", "/")));
  const byPlace = new Map<string, string>();
  for (const path of found.flatMap((it) => (it.ok ? it.paths : []))) {
    const place = normalized(path);
    if (!byPlace.has(place)) byPlace.set(place, path);
  }
  const read = [...byPlace.values()].map((path) => readText(files, path));
  const faults = [...found, ...read].flatMap((it) => (it.ok ? [] : [it.fault]));
  if (faults.length > 0) return { ok: false, faults };
  return { ok: true, sources: read.flatMap((it) => (it.ok ? [it.source] : [])) };
}

type Found =
  | { readonly ok: true; readonly paths: readonly string[] }
  | { readonly ok: false; readonly fault: string };

function filesAt(files: Files, path: string): Found {
  const kind = files.kind(path);
  if (kind === undefined) return { ok: false, fault: `${path}: no such file or directory.` };
  if (kind === "file") return { ok: true, paths: [path] };
  const paths = filesUnder(path, ending, files);
  if (paths.length > 0) return { ok: true, paths };
  return { ok: false, fault: `${path}: this directory contains no ${ending} files.` };
}

export type ReadText =
  | { readonly ok: true; readonly source: Source }
  | { readonly ok: false; readonly fault: string };

/** Reads a UTF-8 file. Its path stays as typed, with `/` as the separator. */
export function readText(files: Files, path: string): ReadText {
  const read = files.read(path);
  if (read.ok) return { ok: true, source: { path: path.replaceAll("\\", "/"), text: read.text } };
  return { ok: false, fault: `${path}: cannot be read: ${read.why}.` };
}
