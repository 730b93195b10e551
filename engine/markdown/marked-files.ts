import { isUtf8 } from "node:buffer";
import { readFileSync } from "node:fs";
import { discardsStderr, isWithheld } from "@receipts/formats/engine/manifest.ts";
import { saveUserFile } from "../ownership/edit-file.ts";
import { inRoot } from "../project.ts";
import { readAcceptedOutputs } from "../runs/comparison/accepted-files.ts";
import { getOutputFiles } from "../runs/execution/execution.ts";
import type { RerunResult } from "../runs/report/rerun-result.ts";
import { isUnfilledName, listMarkdownFiles } from "./markdown-files.ts";
import { hasMarkerComment } from "./marker-syntax.ts";

type Results = Pick<RerunResult, "executions" | "unavailable" | "after">;

/** Messages that begin with a location. `accept` fixes the stale figures; the user must fix the errors. */
type MarkerReport = Readonly<Record<"stale" | "errors" | "warnings", readonly string[]>>;

const emptyReport: MarkerReport = { stale: [], errors: [], warnings: [] };

/**
 * Compares the marked figures in the project's Markdown files with the runs' results (the accepted ones for runs
 * that did not execute). With `write`, corrects the stale figures of each file that has no error.
 */
export async function checkMarkedFiles(
  rerun: Results,
  { write }: { readonly write: boolean },
): Promise<MarkerReport> {
  const reports: MarkerReport[] = [];
  for (const file of listMarkdownFiles()) reports.push(await checkFile(file, rerun, write));
  return {
    stale: reports.flatMap(({ stale }) => stale),
    errors: reports.flatMap(({ errors }) => errors),
    warnings: reports.flatMap(({ warnings }) => warnings),
  };
}

async function checkFile(file: string, rerun: Results, write: boolean): Promise<MarkerReport> {
  const bytes = readFileSync(inRoot(file));
  const before = bytes.toString("utf8");
  // Without its zero bytes, the ASCII in UTF-16 text can be searched too.
  const ascii = before.replaceAll("\0", "");
  if (!hasMarkerComment(ascii)) return emptyReport;
  if (isUnfilledName(file)) return checkUnfilledFile(file, ascii);
  const isWide = !hasMarkerComment(before);
  if (isWide || !isUtf8(bytes)) {
    const line = isWide ? 1 : before.slice(0, before.indexOf("\ufffd")).split(/\r\n?|\n/).length;
    const encoding = isWide ? "UTF-16" : "Windows-1252 or another legacy encoding";
    const error = `${file}:${line}: the file has markers, but is in ${encoding}. Save it as UTF-8.`;
    return { ...emptyReport, errors: [error] };
  }
  // The parser takes longer to load than most reruns take, and many projects have no markers.
  const { fillMarkers } = await import("./fill-markers.ts");
  const { findMarkerWarnings } = await import("./marker-warnings.ts");
  const { text, stale, errors } = await fillMarkers(before, async (id) => getOutputs(id, rerun));
  if (write && text !== before) saveUserFile(file, text);
  const withLocations = (problems: typeof stale, label = "") =>
    problems.map(({ line, message }) => `${file}:${line}: ${label}${message}`);
  // When writing, a stale figure is reported as a change, and a file with an error has none.
  return {
    stale: write && errors.length > 0 ? [] : withLocations(stale),
    errors: withLocations(errors),
    warnings: withLocations(findMarkerWarnings(write ? text : before), "warning: "),
  };
}

async function checkUnfilledFile(file: string, text: string): Promise<MarkerReport> {
  const { findMarkers } = await import("./find-markers.ts");
  // A notebook has each line of a cell in a JSON string on a line of its own.
  const markdown = /\.mdx$/i.test(file) ? text : text.replaceAll(/^ *"|(?:\\n)?",?\r?$/gm, "");
  const [marker] = findMarkers(markdown).markers;
  if (marker === undefined) return emptyReport;
  const warning = `${file}:${marker.line}: warning: markers in MDX files and notebooks are not checked. Move the figure to a .md file`;
  return { ...emptyReport, warnings: [warning] };
}

function getOutputs(id: string, { executions, unavailable, after }: Results) {
  const run = after.runs.find((each) => each.id === id);
  if (run === undefined) return "unknown run";
  const outputs = executions.get(id) ?? unavailable.get(id) ?? readAcceptedOutputs(run);
  if (outputs === undefined) return "not accepted";
  // `accept` marks an output as withheld before it writes a figure.
  return new Map<string, Buffer | "withheld">([
    ...[...getOutputFiles(outputs)].filter(
      ([name]) => name !== "stderr.txt" || !discardsStderr(run),
    ),
    ...run.products.filter(isWithheld).map(({ name }) => [name, "withheld"] as const),
  ]);
}
