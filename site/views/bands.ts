import type { Admission } from "@receipts/formats/solver/admission.ts";
import type { AdmissionWords } from "../i18n/admission-words.ts";
import { element, type Markup, type MarkupElement } from "../markup/markup.ts";
import { narrowFrame, wideFrame } from "../pictures/escrow-bands.ts";
import { bandPicture } from "./band-picture.ts";
import {
  cell,
  columnHead,
  numberCell,
  numberHead,
  row,
  rowHead,
  scrollable,
  table,
} from "./table.ts";

/** Renders the escrow bands in two sizes, of which the style sheet shows one, and as a table. */
export function bands(
  admission: Pick<Admission, "keys" | "operations">,
  { bands: words }: AdmissionWords,
  name: string,
): MarkupElement {
  const drawn = (frame: typeof wideFrame, size: string) =>
    bandPicture(admission, { frame, words, name: `${name}-${size}` });
  return element(
    "figure",
    { class: "wide bands" },
    element("div", { class: "only-wide" }, drawn(wideFrame, "wide")),
    element("div", { class: "only-narrow" }, drawn(narrowFrame, "narrow")),
    element("figcaption", {}, words.caption),
    element(
      "details",
      { class: "file" },
      element("summary", {}, words.asTable),
      scrollable(words.title, bandTable(admission, words)),
    ),
  );
}

function bandTable({ keys }: Pick<Admission, "keys">, words: AdmissionWords["bands"]): Markup {
  const numbers = [words.initial, words.low, words.high, words.final];
  const head = [columnHead(words.key), numbers.map(numberHead), columnHead(words.limits)];
  const rows = keys.map(({ key, initial, final, interval, bounds }) => {
    const limits = bounds.map(({ name, kind, limit }) =>
      kind === "at_least" ? words.atLeast(name, limit) : words.atMost(name, limit),
    );
    const amounts = [initial, interval.low, interval.high, final].map(numberCell);
    return row(rowHead(element("code", {}, key)), amounts, cell(limits.join("; ")));
  });
  return table({ head, rows });
}
