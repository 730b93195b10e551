import type { Scene } from "./scenes.ts";

/** What a card says. */
export type Card = {
  readonly title: string;
  readonly language: "en" | "ja";
  /** The page's most surprising moment; most pages have their title alone. */
  readonly scene: Scene | undefined;
};

const width = 1200;
const height = 630;
const edge = 72;
/** A card is often shown 300 pixels wide: smaller letters could not be read there. */
const titleSize = 84;
const lineSize = 66;
const titleLinesMax = 4;

/** Draws a page's card as SVG, in the light colours. */
export function cardOf({ title, language, scene }: Card): string {
  const measure = { language, ems: (width - 2 * edge) / titleSize, max: titleLinesMax };
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">`,
    `<rect width="${width}" height="${height}" fill="#fbfaf7"/>`,
    `<g font-family="${language === "ja" ? "Zen Antique, " : ""}Source Serif 4" fill="#1c1b19">`,
    `<circle cx="${edge + 10}" cy="69" r="10" fill="#1f6f4a"/>`,
    `<text x="${edge + 34}" y="82" font-size="40" font-family="Source Serif 4">Receipts</text>`,
    ...(scene === undefined
      ? set(linesOf(title, measure), titleSize, 220)
      : [scene.picture, ...set(scene.lines, lineSize, 492)]),
    "</g>",
    "</svg>",
  ].join("\n");
}

function set(lines: readonly string[], size: number, top: number): readonly string[] {
  return lines.map(
    (line, index) =>
      `<text x="${edge}" y="${top + index * size * 1.25}" font-size="${size}">${escaped(line)}</text>`,
  );
}
type Measure = { readonly language: "en" | "ja"; readonly ems: number; readonly max: number };

/** Wraps a text into lines of at most `ems` ems, and ends it with dots where it does not fit. */
function linesOf(text: string, { language, ems, max }: Measure): readonly string[] {
  const parts = language === "ja" ? phrases(text) : text.split(/(?<= )/);
  if (text === "") return [];
  const lines = [""];
  for (const part of parts) {
    const line = lines.at(-1) ?? "";
    if (line !== "" && emsOf(line + part.trimEnd()) > ems) lines.push(part);
    else lines[lines.length - 1] = line + part;
  }
  const shown = lines.slice(0, max).map((line) => line.trimEnd());
  if (lines.length > max) shown[max - 1] = `${shown[max - 1]}…`;
  return shown;
}

/** Splits Japanese where a line may break: after punctuation, or anywhere except before it. */
function phrases(text: string): readonly string[] {
  return text.match(/.[、。」』）・ー]*/gu) ?? [];
}

/** Estimates a text's width: one em for a wide letter, about half for others. */
function emsOf(text: string): number {
  return [...text].reduce((sum, letter) => sum + (letter > "\u2e80" ? 1 : 0.52), 0);
}

function escaped(text: string): string {
  return text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");
}
