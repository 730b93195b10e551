import type { ForgeWords } from "../i18n/forge-words.ts";
import { element, type Markup } from "../markup/markup.ts";

/** A text beside the accepted one, each with its SHA-256 in hex. */
export type Compared = {
  readonly text: string;
  readonly digest: string;
  readonly accepted: { readonly text: string; readonly digest: string };
};

/** Reports whether the text is the accepted one, and else the first line that differs. */
export function lightOf({ text, digest, accepted }: Compared, words: ForgeWords): Markup {
  const digits = [...digest].filter((digit, at) => digit !== accepted.digest[at]).length;
  const light = (verdict: string, says: string, means: string) => [
    element("strong", { class: `mark ${verdict}` }, says),
    element("span", {}, means),
  ];
  return digits === 0
    ? light("good", words.same, words.sameMeans)
    : light(
        "bad",
        words.changed(changedLine(text, accepted.text)),
        words.changedMeans(digits, digest.length),
      );
}

/** Renders a digest and highlights the digits that differ from the accepted one. */
export function digitsOf(digest: string, accepted: string): Markup {
  return [...digest].map((digit, at) =>
    digit === accepted[at] ? element("span", {}, digit) : element("b", {}, digit),
  );
}

/** Returns the first line in which two texts differ, from 1. */
function changedLine(text: string, accepted: string): number {
  const lines = text.split("\n");
  const others = accepted.split("\n");
  const longer = Math.max(lines.length, others.length);
  const at = Array.from({ length: longer }, (_, line) => line).find(
    (line) => lines[line] !== others[line],
  );
  return (at ?? 0) + 1;
}
