import type { Run } from "@receipts/formats/engine/manifest.ts";
import { getSource, getSourceKind } from "../audit/standalone/compare-figure.ts";
import { findFigures } from "../audit/standalone/find-figures.ts";
import { getAttribute, tokenizeHtml } from "../audit/standalone/html.ts";
import { getOutputPath, listRunOutputs } from "../paths/outputs.ts";
import { expandMarkerFile, findNamedInputs } from "../results/file-names.ts";
import type { RunCorrection } from "./history.ts";
import { findShownChanges, type MarkedFigure, type Quotation } from "./shown-changes.ts";

/** A correction as one page reports it. */
export type PageCorrection = {
  readonly date: string;
  readonly reason: string;
  readonly quotations: readonly Quotation[];
};

export type Page = {
  readonly html: string;
  readonly language: string;
  /** Its path without the language's prefix, such as `posts/rides`. */
  readonly path: string;
  /** The run whose own page this is. */
  readonly runId: string | undefined;
};

type ShownOutput = { readonly run: string; readonly output: string; readonly figure: MarkedFigure };

/** Returns the corrections of the results that a page shows. Those of one day with one reason are joined. */
export function findPageCorrections(
  page: Page,
  corrections: readonly RunCorrection[],
  runs: readonly Run[],
): readonly PageCorrection[] {
  // A run's own page has whole outputs, including the parts that its post hides, so it quotes none.
  const figures = page.runId === undefined ? listShownOutputs(page.html, runs) : [];
  const sources = listEmbeddedFiles(page.html);
  const declaredRuns =
    /<meta name="receipts-runs" content="([^"]*)"/.exec(page.html)?.[1]?.split(" ") ?? [];
  const found = corrections.flatMap(({ run, date, reason, outputs }) => {
    const changes = figures.flatMap(({ run: id, output, figure }) => {
      const change = id === run.id ? outputs.get(output) : undefined;
      return change ? findShownChanges(figure, change) : [];
    });
    const quotations = changes.flatMap((change) => change.quotations);
    const isShown =
      quotations.length > 0 ||
      changes.some(({ isComplete }) => !isComplete) ||
      [...outputs.keys()].some((name) => {
        const file = `/artifacts/${run.id}/${name}`.split("/").map(encodeURIComponent).join("/");
        return sources.some((source) => source.endsWith(file));
      }) ||
      run.id === page.runId ||
      declaredRuns.includes(run.id) ||
      run.pages.includes(page.path);
    return isShown ? { date, reason: translate(reason, page.language), quotations } : [];
  });
  return [...Map.groupBy(found, ({ date, reason }) => `${date} ${reason}`).values()].flatMap(
    (group) => {
      const quotations = withoutRepeats(group.flatMap((each) => each.quotations));
      return group.slice(0, 1).map((first) => ({ ...first, quotations }));
    },
  );
}

/** Lists the outputs that a page has figures of. An input counts as the output of the run that writes it. */
function listShownOutputs(html: string, runs: readonly Run[]): readonly ShownOutput[] {
  return findFigures(html).flatMap((written) => {
    const source = getSource(written);
    const run = runs.find(({ id }) => id === source.run);
    if (run === undefined || (written.kind !== "mark" && written.kind !== "marker")) return [];
    const kind = getSourceKind(written);
    const output = kind === "marker" ? expandMarkerFile(run, source.output) : source.output;
    const figure =
      written.kind === "marker"
        ? { ...written, target: { ...written.target, file: output } }
        : written;
    const isOutput = listRunOutputs(run).some(({ file }) => file === output);
    if (kind !== "input" && isOutput) return { run: run.id, output, figure };
    const [input] = findNamedInputs(run, output);
    const writer = runs.find(({ id }) => id === input?.from);
    const product = writer?.products.find((each) => getOutputPath(writer, each) === input?.name);
    return writer && product ? { run: writer.id, output: product.name, figure } : [];
  });
}

/** Lists the addresses of pictures and the like, which have no mark. */
function listEmbeddedFiles(html: string): readonly string[] {
  if (!html.includes("/artifacts/")) return [];
  return tokenizeHtml(html).flatMap((token) =>
    token.kind === "tag" ? (getAttribute(token, "src") ?? []) : [],
  );
}

function translate(reason: RunCorrection["reason"], language: string): string {
  if (typeof reason === "string") return reason;
  return reason[language] ?? Object.values(reason)[0] ?? "";
}

/** A value may be in a sentence and in a table. The cell says more, so the other is dropped. */
function withoutRepeats(quotations: readonly Quotation[]): readonly Quotation[] {
  return quotations.filter(
    ({ label, before, after }, at) =>
      !quotations.some(
        (other, otherAt) =>
          other.before === before &&
          other.after === after &&
          (other.label === label ? otherAt < at : label === ""),
      ),
  );
}
