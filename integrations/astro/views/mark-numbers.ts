import { escapePointerToken } from "@receipts/formats/json/json-pointer.ts";
import { renderHtml } from "@receipts/markup/html.ts";
import { type Attributes, element, type Markup } from "@receipts/markup/markup.ts";
import type { LoadedFile } from "receipts/presentation/results.ts";
import { markAttribute, markInteger } from "receipts/results/marks.ts";
import { parseJsonResult } from "receipts/results/result-value.ts";

/** Adds the audit's marks to the numbers that a view took from one document. */
export type NumberMarker = {
  /** Returns the mark of a number that is stored at or below one of the pointers, or undefined if it is not. */
  readonly getMark: (text: string, ...sources: readonly string[]) => Attributes | undefined;
  /** Renders a view as HTML. Each number is looked up in the sources of the nearest element that has any. */
  readonly render: (view: Markup, ...sources: readonly string[]) => string;
};

type StoredInteger = { readonly pointer: string; readonly value: string };

/** Matches a number that is not part of a name, a date or an id. */
const numberPattern = /((?<![\w.-])[-+\u2212]?\d+(?:,\d{3})*(?:\.\d+)?(?![\w-]))/;

/** Creates a marker for a JSON output of a run. */
export function createMarker(
  id: string,
  { name: output, bytes }: Pick<LoadedFile, "name" | "bytes">,
): NumberMarker {
  const document = parseJsonResult(output, bytes);
  const integersBySource = new Map<string, readonly StoredInteger[]>();
  const readIntegers = (source: string) => {
    const integers =
      integersBySource.get(source) ?? listIntegers(document, "", source.split("/").slice(1));
    integersBySource.set(source, integers);
    return integers;
  };
  const getMark: NumberMarker["getMark"] = (text, ...sources) => {
    if (numberPattern.exec(text)?.[0] !== text) return undefined;
    const shown = BigInt(text.replace("\u2212", "-").replaceAll(/[,.]/g, ""));
    const stored = sources.flatMap(readIntegers);
    const find = (integer: bigint) => stored.find(({ value }) => BigInt(value) === integer);
    // A debit is shown without its sign.
    const found = find(shown) ?? (/^\d/.test(text) ? find(-shown) : undefined);
    return found && markInteger({ run: id, output, ...found }, text);
  };
  return {
    getMark,
    render: (view, ...sources) => renderHtml(addMarks(view, sources, "span", getMark)),
  };
}

/** Lists the integers at or below a path of pointer tokens, in which `*` matches any token. */
function listIntegers(
  value: unknown,
  pointer: string,
  [wanted = "*", ...rest]: readonly string[],
): readonly StoredInteger[] {
  if (typeof value === "string") return /^-?\d+$/.test(value) ? [{ pointer, value }] : [];
  const children: Readonly<Record<string, unknown>> = Object(value);
  return (wanted === "*" ? Object.keys(children) : [wanted]).flatMap((key) =>
    listIntegers(children[key], `${pointer}/${escapePointerToken(key)}`, rest),
  );
}

function addMarks(
  view: Markup,
  sources: readonly string[],
  tag: "span" | "tspan",
  getMark: NumberMarker["getMark"],
): Markup {
  if (view === undefined) return undefined;
  if (typeof view === "string") {
    return view.split(numberPattern).map((text) => {
      const mark = getMark(text, ...sources);
      return mark === undefined ? text : element(tag, mark, text);
    });
  }
  if (!("tag" in view)) return view.map((part) => addMarks(part, sources, tag, getMark));
  if (markAttribute in view.attributes) return view;
  const innerTag = view.tag === "svg" ? "tspan" : tag;
  return {
    ...view,
    children: [addMarks(view.children, view.sources ?? sources, innerTag, getMark)],
  };
}
