import type { Language } from "@receipts/formats/site/languages.ts";
import { escapeHtml } from "@receipts/formats/text/escape-html.ts";
import { site } from "../../content/site.ts";
import { cardMessages } from "../i18n/en/cards.ts";
import type { CardScene } from "./scenes.ts";

/** The content of a social card. */
export type SocialCard = {
  readonly title: string;
  readonly language: Language;
  /** An illustration of the page's main result. Most pages have none, and their cards show only the title. */
  readonly scene: CardScene | undefined;
};

const width = 1200;
const height = 630;
const margin = 72;
/** The font sizes are large because a card is often shown only 300 pixels wide, where smaller text would be illegible. */
const titleFontSize = 84;
const captionFontSize = 66;
const titleLinesMax = 4;

/** Renders a page's card as SVG, in the light theme. */
export function renderCard({ title, language, scene }: SocialCard): string {
  const wrapOptions = {
    language,
    widthInEms: (width - 2 * margin) / titleFontSize,
    maxLines: titleLinesMax,
  };
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">`,
    `<rect width="${width}" height="${height}" fill="#fbfaf7"/>`,
    `<g font-family="${cardMessages[language].fontFamily}" fill="#1c1b19">`,
    `<circle cx="${margin + 10}" cy="69" r="10" fill="#1f6f4a"/>`,
    `<text x="${margin + 34}" y="82" font-size="40" font-family="Source Serif 4">${escapeHtml(site.name)}</text>`,
    ...(scene === undefined
      ? renderLines(wrapText(title, wrapOptions), titleFontSize, 220)
      : [scene.illustration, ...renderLines(scene.lines, captionFontSize, 492)]),
    "</g>",
    "</svg>",
  ].join("\n");
}

function renderLines(lines: readonly string[], size: number, top: number): readonly string[] {
  return lines.map(
    (line, index) =>
      `<text x="${margin}" y="${top + index * size * 1.25}" font-size="${size}">${escapeHtml(line)}</text>`,
  );
}
type WrapOptions = {
  readonly language: Language;
  readonly widthInEms: number;
  readonly maxLines: number;
};

/**
 * Wraps a text into lines no wider than `widthInEms`. If it needs more than `maxLines` lines, it is truncated with an
 * ellipsis.
 */
function wrapText(
  text: string,
  { language, widthInEms, maxLines }: WrapOptions,
): readonly string[] {
  const parts = cardMessages[language].splitAtBreaks(text);
  if (text === "") return [];
  const lines = [""];
  for (const part of parts) {
    const line = lines.at(-1) ?? "";
    if (line !== "" && estimateEms(line + part.trimEnd()) > widthInEms) lines.push(part);
    else lines[lines.length - 1] = line + part;
  }
  const visible = lines.slice(0, maxLines).map((line) => line.trimEnd());
  if (lines.length > maxLines) visible[maxLines - 1] = `${visible[maxLines - 1]}…`;
  return visible;
}

/** Estimates a text's width in ems: one for each full-width (CJK) character, and about half for any other character. */
function estimateEms(text: string): number {
  return [...text].reduce((sum, letter) => sum + (letter > "\u2e80" ? 1 : 0.52), 0);
}
