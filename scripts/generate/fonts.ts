import { readFile, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { printLine } from "@receipts/command-line/terminal.ts";
import subsetFont from "subset-font";
import { inRoot } from "../common/paths.ts";

// Generates site/fonts/ from the fonts' npm packages. Only the characters that Latin prose and code use are kept, so
// that both files stay small. Japanese text uses the reader's own fonts.

/** A font file of the site, and the source that it is generated from. */
export type SiteFont = {
  readonly name: string;
  /** The module specifier of the full font file. */
  readonly sourceFile: string;
  readonly axes?: Readonly<Record<string, { min: number; max: number; default: number }>>;
};

export const siteFonts: readonly SiteFont[] = [
  {
    name: "source-serif-4.woff2",
    sourceFile: "@fontsource-variable/source-serif-4/files/source-serif-4-latin-wght-normal.woff2",
    axes: { wght: { min: 400, max: 650, default: 400 } },
  },
  {
    name: "jetbrains-mono.woff2",
    sourceFile: "@fontsource/jetbrains-mono/files/jetbrains-mono-latin-400-normal.woff2",
  },
];

/** The characters to keep: ASCII, accented Latin letters, and the punctuation and symbols that the site's text uses. */
const characters = [
  ...range(0x20, 0x7e),
  ...range(0xc0, 0xff),
  ..."\u00a0©«°±·»×÷‐‑‒–—‘’“”•…′€£¥",
].join("");

/** Generates a subset font. The same packages always produce the same bytes. */
export async function generateFont({ sourceFile, axes }: SiteFont): Promise<Buffer> {
  const fullFont = await readFile(createRequire(import.meta.url).resolve(sourceFile));
  // Ligatures would display code differently from how it is typed.
  const options = { targetFormat: "woff2", noLayoutClosure: true } as const;
  return subsetFont(fullFont, characters, axes ? { ...options, variationAxes: axes } : options);
}

function range(first: number, last: number): readonly string[] {
  return Array.from({ length: last - first + 1 }, (_, index) =>
    String.fromCodePoint(first + index),
  );
}

if (process.argv[1] === import.meta.filename) {
  for (const font of siteFonts) {
    const bytes = await generateFont(font);
    await writeFile(inRoot("site", "fonts", font.name), bytes);
    printLine(`${font.name}: ${bytes.length} bytes`);
  }
}
