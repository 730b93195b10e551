import { isNumber, splitSource } from "../audit/standalone/words.ts";
import { findFrontMatter } from "../markdown/find-front-matter.ts";
import { findMarkers } from "../markdown/find-markers.ts";
import type { PageFormat } from "../markdown/marker-syntax.ts";
import type { CommentPair } from "../markdown/pair-comments.ts";
import { findRestMarkers } from "../markdown/rest-markers.ts";

// Reduces the text around markers to words and numbers, which every renderer keeps.

/** The output that a word comes from, and its line in the source page. */
export type Origin = Pick<CommentPair, "id" | "file" | "pointer" | "line">;

/** `marker` is set for the words of a figure, and for the numbers of a table or code block. */
type Word = { readonly text: string; readonly marker?: Origin };

/** A line with figures, or a marked block. `marker` is its first marker. */
export type Passage = { readonly marker: Origin; readonly words: readonly Word[] };

export function listPassages(page: string, format: PageFormat): readonly Passage[] {
  const markers: readonly CommentPair[] = (
    format === "rest" ? findRestMarkers(page) : findMarkers(page, { isMdx: format === "mdx" })
  ).markers;
  const passages: { marker: CommentPair; words: Word[] }[] = [];
  const toWords = (line = "") => splitSource(line).map((text) => ({ text }));
  for (const [at, marker] of markers.entries()) {
    const before = page.slice(markers[at - 1]?.outer.end ?? 0, marker.outer.start).split(/[\r\n]/);
    const [after] = page.slice(marker.outer.end, markers[at + 1]?.outer.start).split(/[\r\n]/, 1);
    if (at === 0 || before.length > 1) passages.push({ marker, words: toWords(before.at(-1)) });
    const content = splitSource(page.slice(marker.start, marker.end)).map((text) =>
      marker.pointer !== undefined || isNumber(text) ? { text, marker } : { text },
    );
    for (const word of [...content, ...toWords(after)]) passages.at(-1)?.words.push(word);
  }
  return passages.filter(({ words }) => words.length > 0);
}

/** Returns the lines with numbers of a page that a run writes. */
export function listOutputPassages(
  page: string,
  output: Pick<Origin, "id" | "file">,
): readonly Passage[] {
  // Front matter and comments are not shown.
  const blank = (text: string) => text.replaceAll(/.+/g, "");
  const { end } = findFrontMatter(page);
  const shown = blank(page.slice(0, end)) + page.slice(end).replaceAll(/<!--.*?-->/gs, blank);
  const passages = shown.split("\n").map((line, at) => {
    const marker = { ...output, pointer: undefined, line: at + 1 };
    return {
      marker,
      words: splitSource(line).map((text) => (isNumber(text) ? { text, marker } : { text })),
    };
  });
  return passages.filter(({ words }) => words.some(({ text }) => isNumber(text)));
}
