import { type Bytes, sha256Of } from "./bytes.ts";
import type { Claims } from "./claims.ts";
import { compareFigure, getSource } from "./compare-figure.ts";
import { isInside, type PublishedCopy, readOrReport } from "./copy.ts";
import type { PageFigure } from "./find-figures.ts";
import { manifestName, siteLinkName } from "./names.ts";
import { type AuditReport, addProblem } from "./report.ts";

type LocatedFigure = { page: string; figure: PageFigure };

/**
 * Compares the figures of each page with the outputs that the manifest lists. Markdown markers are compared only if
 * the publisher compared them too, which releases before 0.6.0 did not.
 */
export async function checkFigures(
  copy: PublishedCopy,
  pages: ReadonlyMap<string, readonly PageFigure[]>,
  { claims, checkedMarkers }: { claims: Claims; checkedMarkers: boolean },
  report: AuditReport,
): Promise<void> {
  const otherCopies = listOtherCopies([...claims.keys()]);
  const isComparable = ({ page, figure }: LocatedFigure) =>
    (checkedMarkers || figure.kind !== "marker") &&
    !otherCopies.some((directory) => page.startsWith(directory));
  const all = [...pages.keys()]
    .sort()
    .flatMap((page) => (pages.get(page) ?? []).map((figure) => ({ page, figure })));
  const skipped = all.filter((each) => !isComparable(each));
  for (const [name, figures] of groupByOutput(all.filter(isComparable))) {
    const bytes = await readOutput(copy, name, claims, report);
    for (const each of figures) {
      const comparison = bytes === "damaged" ? "not compared" : compareFigure(each.figure, bytes);
      if (comparison === "not compared") skipped.push(each);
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

/** Returns the directories that have a published copy of their own, such as an archived version of the site. */
export function listOtherCopies(names: readonly string[]): string[] {
  return names
    .filter((name) => name.endsWith(`/${manifestName}`) || name.endsWith(`/${siteLinkName}`))
    .map((name) => name.slice(0, name.lastIndexOf("/") + 1))
    .filter((directory) => directory !== "/");
}

function groupByOutput(figures: readonly LocatedFigure[]): Map<string, LocatedFigure[]> {
  const groups = new Map<string, LocatedFigure[]>();
  for (const each of figures) {
    const { run, output } = getSource(each.figure);
    const name = `artifacts/${run}/${output}`;
    const group = groups.get(name) ?? [];
    groups.set(name, group);
    group.push(each);
  }
  return groups;
}

/** Reads an output again, and verifies its digest. Returns undefined if the manifest does not list it. */
async function readOutput(
  copy: PublishedCopy,
  name: string,
  claims: Claims,
  report: AuditReport,
): Promise<Bytes | "damaged" | undefined> {
  const claim = claims.get(name)?.find(({ from }) => from === manifestName);
  if (claim === undefined || !isInside(name)) return undefined;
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
