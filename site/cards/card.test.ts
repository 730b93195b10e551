import { globSync, readFileSync } from "node:fs";
import path from "node:path";
import { languages } from "@receipts/formats/site/languages.ts";
import { expect, test } from "vitest";
import { renderCard } from "./card.ts";
import { buildScenes } from "./scenes.ts";

const card = { title: "T", language: "en", scene: undefined } as const;
const extractLines = (svg: string) =>
  [...svg.matchAll(/<text [^>]*>([^<]*)</g)].map(([, text]) => text).slice(1);

test("escapes a card's title, wraps it, and truncates it after four lines", () => {
  const short = renderCard({ ...card, title: "Ledgers & <locks>" });
  expect(extractLines(short)).toEqual(["Ledgers &amp; &lt;locks&gt;"]);
  const long = extractLines(renderCard({ ...card, title: "a word ".repeat(40).trim() }));
  expect(long).toHaveLength(4);
  expect(long[3]).toMatch(/word…$|a…$/);
});

test("wraps Japanese between characters, but never before punctuation", () => {
  const lines = extractLines(
    renderCard({ ...card, language: "ja", title: `${"あ".repeat(12)}、い` }),
  );
  expect(lines.map((line) => line?.[0])).not.toContain("、");
  expect(lines).toHaveLength(2);
});

const readAccepted = (name: string) =>
  readFileSync(new URL(`../../accepted/${name}`, import.meta.url), "utf8");
const posts = globSync("content/posts/en/*.mdx").map(
  (file) => `blog-${path.basename(file, ".mdx")}`,
);
/** Part of the illustration or the caption of each post that has a scene. */
const expected: Readonly<Record<string, RegExp>> = {
  "blog-why-the-watermark": /\b28 of 98\b|98通り中28通り/,
  "blog-races": />Ana</,
  "blog-the-append-only-ledger": />1,600</,
};

test("without the article on races, the home page's card reads no run", () => {
  expect(buildScenes(["home", "blog-mine"], "en", () => expect.unreachable()).size).toBe(0);
});

test.each(languages)(
  "the card illustrations in language %s show the recorded results in text that is legible at a width of 300 pixels",
  (language) => {
    const scenes = buildScenes(
      ["home", "audit", "demos-admission", ...posts],
      language,
      readAccepted,
    );
    expect(scenes.size).toBeGreaterThan(1);
    for (const [name, scene] of scenes) {
      const svg = renderCard({ ...card, language, scene });
      expect(svg).toMatch(expected[name] ?? "<rect");
      const sizes = [...svg.matchAll(/font-size="(\d+)"/g)].map(([, size]) => Number(size));
      // Only the site's name is smaller than 60 pixels.
      expect(sizes.filter((size) => size < 60)).toEqual([40]);
      expect(svg).not.toMatch(/undefined|NaN/);
    }
  },
);
