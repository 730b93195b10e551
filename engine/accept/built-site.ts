import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { sha256 } from "../bytes.ts";
import { createGitRunner } from "../git/repositories.ts";
import { parseMarkerComment } from "../markdown/marker-syntax.ts";
import { listPlacedDigests } from "../ownership/placed-files.ts";
import { isWithin } from "../paths/globs.ts";
import { getOutputPath } from "../paths/outputs.ts";
import { inRoot, manifestPath, root } from "../project.ts";
import { UnreadableResultError } from "../results/result-text.ts";
import { getResultValue } from "../results/result-value.ts";
import { readCopy } from "../runs/comparison/output-copies.ts";
import { normalizeOutput } from "../runs/variation.ts";
import { getOutputs, type Results } from "./marked-files.ts";

// Finds old results in a built site. It reports only what is certain, so a site that passes may still be stale.

/** `file` is the absolute path of a file in the site. */
type OldResult = { readonly run: Run; readonly file: string; readonly message: string };

/** A marker around plain text. Scripts and text areas match too, so that the markers in them are skipped. */
const figure =
  /<(script|textarea)\b[\s\S]*?<\/\1|(<!--\s*receipts\s[^<>]*-->)([^<]*)<!--\s*\/receipts\s*-->/g;

/** Numbers and words, which no renderer rewrites. */
const simpleValue = /^[-+$]?[a-z\d]+(?:[-.,:/ ][a-z\d]+)*%?$/i;

export function findOldResults(directory: string, results: Results): readonly OldResult[] {
  const files = existsSync(directory) ? listSiteFiles(directory, ["artifacts", "sources"]) : [];
  const pages = files.filter((file) => /\.html?$/i.test(file));
  return [
    ...findOldOutputs(files, directory, results.after.runs),
    ...pages.flatMap((file) => findOldFigures(file, results)),
  ];
}

/** Leaves out the directories of tools, and those with a published copy of their own, such as an archived version. */
function listSiteFiles(directory: string, skipped: readonly string[] = []): readonly string[] {
  return readdirSync(directory, { withFileTypes: true })
    .filter(({ name }) => !name.startsWith(".") && ![...skipped, "node_modules"].includes(name))
    .flatMap((entry) => {
      const file = path.join(directory, entry.name);
      if (!entry.isDirectory()) return entry.isFile() ? [file] : [];
      return existsSync(path.join(file, manifestPath)) ? [] : listSiteFiles(file);
    })
    .sort();
}

/** Finds the files with the name of an output, and with bytes that receipts once left in its place. */
function findOldOutputs(
  files: readonly string[],
  directory: string,
  runs: readonly Run[],
): readonly OldResult[] {
  const placed = listPlacedDigests();
  const outputs = runs.flatMap((run) =>
    run.products.map((output) => ({ run, output, place: getOutputPath(run, output) })),
  );
  return files.flatMap((file) => {
    const namesakes = outputs.filter(({ place }) => file.endsWith(`/${path.basename(place)}`));
    if (namesakes.length === 0) return [];
    const bytes = readFileSync(file);
    const digest = sha256(bytes);
    const old = namesakes.find(({ place }) => placed.get(place)?.has(digest));
    const isCurrent = namesakes.some(
      ({ run, output, place }) =>
        output.digest?.sha256 === sha256(normalizeOutput(run, bytes)) ||
        readCopy(place)?.equals(bytes),
    );
    if (old === undefined || isCurrent || hasTrackedSource(file, bytes, directory)) return [];
    return [{ run: old.run, file, message: `this is an earlier version of ${old.place}` }];
  });
}

/** Returns whether the project keeps these bytes on purpose, as in the manual of an earlier version. */
function hasTrackedSource(file: string, bytes: Buffer, directory: string): boolean {
  return (createGitRunner(root)(["ls-files", "-z"]) ?? [])
    .filter((name) => path.basename(name) === path.basename(file))
    .some((name) => !isWithin(inRoot(name), directory) && readCopy(name)?.equals(bytes));
}

function findOldFigures(file: string, results: Results): readonly OldResult[] {
  return [...readFileSync(file, "utf8").matchAll(figure)].flatMap(([, , opening, text = ""]) => {
    const comment = opening === undefined ? undefined : parseMarkerComment(opening, 0);
    if (comment?.kind !== "open" || comment.target.pointer === undefined) return [];
    const { id, file: name, pointer } = comment.target;
    const run = results.after.runs.find((each) => each.id === id);
    const outputs = getOutputs(id, results);
    const bytes = typeof outputs === "string" ? undefined : outputs.get(name);
    if (run === undefined || bytes === undefined || bytes === "withheld") return [];
    const [value, shown] = [readValue(name, bytes, pointer), text.trim()];
    if (value === shown || !simpleValue.test(value) || !simpleValue.test(shown)) return [];
    return [{ run, file, message: `${id} ${name} ${pointer} is ${value}; the page says ${shown}` }];
  });
}

/** Returns an empty text if there is no such value. */
function readValue(name: string, bytes: Buffer, pointer: string): string {
  try {
    const found = getResultValue(name, bytes, pointer);
    return found.ok ? String(found.value).trim() : "";
  } catch (error) {
    if (error instanceof UnreadableResultError) return "";
    throw error;
  }
}
