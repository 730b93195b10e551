import { existsSync, globSync, readFileSync } from "node:fs";
import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { escapePointerToken } from "@receipts/formats/json/json-pointer.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import { listNamedRuns } from "@receipts/formats/site/named-runs.ts";
import { findFigure } from "receipts/presentation/figure.ts";
import { isJson, isTable, isText } from "receipts/presentation/media.ts";
import { getPreviewText, parsePreviewTree } from "receipts/presentation/preview.ts";
import { isNumeric } from "receipts/results/figure-format.ts";
import { inRoot } from "../common/paths.ts";

/** The output and the JSON pointer of a number, as `<Figure>` takes them. */
export type FigureProps = { readonly product: string; readonly at: string };

/** How many values of each output are searched for a number. */
const searchedValuesMax = 50;

/** Returns the run with this ID. Without an ID, returns the only run from `receipts add` that no page shows. */
export function selectPostRun(runs: readonly Run[], id: string | undefined): Result<Run, string> {
  const articles = globSync("content/{posts,notes}/*/*.mdx", { cwd: inRoot() });
  const named = listNamedRuns(
    articles.map((file) => readFileSync(inRoot(file), "utf8")).join("\n"),
  );
  // A step of a pipeline is shown through the run that reads its output.
  const producers = new Set(
    runs.flatMap(({ materials }) => materials.flatMap(({ from }) => from ?? [])),
  );
  const isNew = (run: Run) =>
    run.observed && run.pages.length === 0 && !named.has(run.id) && !producers.has(run.id);
  const candidates = runs.filter((run) => (id === undefined ? isNew(run) : run.id === id));
  const [run, ...others] = candidates;
  if (run !== undefined && others.length === 0) return success(run);
  if (id !== undefined)
    return failure(`unknown run ${id}. See deploy-manifest.json for the run IDs.`);
  return failure(
    run === undefined
      ? "a post must show a run, and there is no new one. Add one with `npx --no -- receipts add ID -- COMMAND`, or pass --run ID."
      : `several runs have no page yet: ${candidates.map((each) => each.id).join(", ")}. Choose one with --run ID.`,
  );
}

/** Returns whether a run comes from `receipts add` and has never been accepted. */
export function isUnacceptedAddition({ observed, materials, products, byproducts }: Run): boolean {
  const files = [...materials, ...products, ...byproducts];
  return observed === true && files.every(({ digest }) => digest === undefined);
}

/** Returns the first number in a run's outputs or its standard output, which are read from `directory`. */
export function findFirstFigure(
  { products }: Pick<Run, "products">,
  directory: string,
): FigureProps | undefined {
  for (const { name, mediaType } of [
    ...products,
    { name: "stdout.txt", mediaType: "text/plain" },
  ]) {
    if (!isText(mediaType) || !existsSync(path.join(directory, name))) continue;
    const file = { name, bytes: readFileSync(path.join(directory, name)) };
    const at = listPointers(file, mediaType)
      .slice(0, searchedValuesMax)
      // A quote would end the attribute.
      .filter((pointer) => !/["&]/.test(name + pointer))
      .find((pointer) => {
        const figure = findFigure(file, { at: pointer });
        return figure.ok && isNumeric(figure.value.value);
      });
    if (at !== undefined) return { product: name, at };
  }
  return undefined;
}

/** Returns the pointers to a JSON document's values, a table's first row, or a text's lines. */
function listPointers(file: { name: string; bytes: Buffer }, mediaType: string): readonly string[] {
  if (isJson(mediaType)) return listLeaves(parsePreviewTree(file));
  const lines = getPreviewText(file).split("\n");
  if (!isTable(mediaType)) return lines.map((_, index) => `/${index}`);
  const headings = (lines[0] ?? "").replaceAll('"', "").split(/[,;\t]/);
  return headings.map((heading) => `/0/${escapePointerToken(heading)}`);
}

function listLeaves(value: unknown): readonly string[] {
  if (typeof value !== "object" || value === null) return [""];
  return Object.entries(value).flatMap(([key, child]) =>
    listLeaves(child).map((rest) => `/${escapePointerToken(key)}${rest}`),
  );
}
