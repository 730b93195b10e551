import { type Bytes, sha256Of } from "./bytes.ts";
import type { Claims } from "./claims.ts";
import { compareFigure, getSource } from "./compare-figure.ts";
import { isInside, type PublishedCopy, readOrReport } from "./copy.ts";
import type { PageFigure } from "./find-figures.ts";
import { manifestName } from "./names.ts";
import { findCopyOf, isRunFileOf, listOtherCopies, type OtherCopy } from "./other-copies.ts";
import { type AuditReport, addProblem } from "./report.ts";

type LocatedFigure = { page: string; figure: PageFigure };

/**
 * Compares the figures of each page with the outputs that the manifest lists. Markdown markers are compared only if
 * the publisher compared them too, which releases before 0.6.0 did not. A figure of another copy in the site must match
 * that copy's output, but is not counted, because this manifest does not cover that output.
 */
export async function checkFigures(
  copy: PublishedCopy,
  pages: ReadonlyMap<string, readonly PageFigure[]>,
  { claims, checkedMarkers }: { claims: Claims; checkedMarkers: boolean },
  report: AuditReport,
): Promise<void> {
  const otherCopies = listOtherCopies([...claims.keys()]);
  const isComparable = ({ page, figure }: LocatedFigure) =>
    (checkedMarkers || figure.kind !== "marker") && !isRunFileOf(page, otherCopies);
  const all = [...pages.keys()]
    .sort()
    .flatMap((page) => (pages.get(page) ?? []).map((figure) => ({ page, figure })));
  const skipped = all.filter((each) => !isComparable(each));
  for (const [name, figures] of groupByOutput(all.filter(isComparable), otherCopies, claims)) {
    const bytes = await readOutput(copy, name, claims, report);
    for (const each of figures) {
      const comparison = bytes === "damaged" ? "not compared" : compareFigure(each.figure, bytes);
      if (comparison === "not compared" || !isOwnOutput(name)) skipped.push(each);
      if (typeof comparison === "object")
        addProblem(report, "wrong figure", each.page, `${each.page}: ${comparison.difference}.`);
    }
  }
  report.figures = all.length - skipped.length;
  if (skipped.length === 0) return;
  const names = [...new Set(skipped.map(({ page }) => page))].sort().join(", ");
  const sentence = `${skipped.length} of the marked figures and tables, which could not be compared with an output of this copy, in ${names}.`;
  report.notChecked.push({ gap: "figures", sentence });
}

function isOwnOutput(name: string): boolean {
  return name.startsWith("artifacts/");
}

function groupByOutput(
  figures: readonly LocatedFigure[],
  otherCopies: readonly OtherCopy[],
  claims: Claims,
): Map<string, LocatedFigure[]> {
  const groups = new Map<string, LocatedFigure[]>();
  for (const each of figures) {
    const { run, output } = getSource(each.figure);
    const own = `artifacts/${run}/${output}`;
    const nearest = findCopyOf(each.page, otherCopies) + own;
    const name = claims.has(nearest) ? nearest : own;
    const group = groups.get(name) ?? [];
    groups.set(name, group);
    group.push(each);
  }
  return groups;
}

/** Reads an output again, and verifies its digest. Returns undefined if it is not listed. */
async function readOutput(
  copy: PublishedCopy,
  name: string,
  claims: Claims,
  report: AuditReport,
): Promise<Bytes | "damaged" | undefined> {
  const claim = claims.get(name)?.find(({ from }) => from === manifestName || !isOwnOutput(name));
  if (claim === undefined || !isInside(name.replace(/^\//, ""))) return undefined;
  const bytes = await readOrReport(copy, name, { problems: [] });
  if (bytes !== undefined && (await sha256Of(bytes)) === claim.sha256) return bytes;
  // The check of the files has reported the cause, unless the file was intact then.
  if (report.problems.length === 0) {
    addProblem(
      report,
      "could not check",
      name,
      `${name} could not be read again to check its figures.`,
    );
  }
  return "damaged";
}
