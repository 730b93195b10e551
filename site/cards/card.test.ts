import { readFileSync } from "node:fs";
import { firstBookSchema } from "@receipts/formats/ledger/book.ts";
import { admissionSchema } from "@receipts/formats/solver/admission.ts";
import { decodeRace } from "@receipts/formats/solver/race.ts";
import { expect, test } from "vitest";
import { languages } from "../i18n/language.ts";
import { cardOf } from "./card.ts";
import { scenesIn } from "./scenes.ts";

const card = { title: "T", language: "en", scene: undefined } as const;
const linesIn = (svg: string) =>
  [...svg.matchAll(/<text [^>]*>([^<]*)</g)].map(([, text]) => text).slice(1);

test("a title is set in lines, and shortened when it is too long", () => {
  const short = cardOf({ ...card, title: "Ledgers & <locks>" });
  expect(linesIn(short)).toEqual(["Ledgers &amp; &lt;locks&gt;"]);
  const long = linesIn(cardOf({ ...card, title: "a word ".repeat(40).trim() }));
  expect(long).toHaveLength(4);
  expect(long[3]).toMatch(/word…$|a…$/);
});

test("Japanese is broken between letters, never before a mark", () => {
  const lines = linesIn(cardOf({ ...card, language: "ja", title: `${"あ".repeat(12)}、い` }));
  expect(lines.map((line) => line?.[0])).not.toContain("、");
  expect(lines).toHaveLength(2);
});

const accepted = (name: string) =>
  readFileSync(new URL(`../../accepted/${name}`, import.meta.url), "utf8");
const recorded = {
  ticket: decodeRace(accepted("race/last-ticket/race.json")),
  relay: decodeRace(accepted("race/relay-below-watermark/race.json")),
  admission: admissionSchema.parse(JSON.parse(accepted("admission/escrow/admission.json"))),
  bill: firstBookSchema.parse(JSON.parse(accepted("forgery/untouched/book.json"))),
  forged: firstBookSchema.parse(JSON.parse(accepted("forgery/resealed/book.json"))),
};

test.each(languages)(
  "scenes say what the runs wrote, in letters for 300 pixels, %s",
  (language) => {
    const scenes = scenesIn(language, recorded);
    const all = Object.values(scenes).map((scene) => cardOf({ ...card, language, scene }));
    for (const svg of all) {
      const sizes = [...svg.matchAll(/font-size="(\d+)"/g)].map(([, size]) => Number(size));
      // The site's name alone is smaller.
      expect(sizes.filter((size) => size < 60)).toEqual([40]);
      expect(svg).not.toMatch(/undefined|NaN/);
    }
    expect(scenes["blog-why-the-watermark"]?.lines.join()).toMatch(/\b1 of 56\b|56通り中1通り/);
    expect(scenes["blog-the-append-only-ledger"]?.picture).toContain(">1,800<");
  },
);
