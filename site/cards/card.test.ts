import { readFileSync } from "node:fs";
import { ledgerSnapshotV1Schema } from "@receipts/formats/ledger/snapshot.ts";
import { languages } from "@receipts/formats/site/languages.ts";
import { admissionSchema } from "@receipts/formats/solver/admission.ts";
import { decodeRace } from "@receipts/formats/solver/race.ts";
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
const recorded = {
  ticket: decodeRace(readAccepted("race/last-ticket/race.json")),
  relay: decodeRace(readAccepted("race/relay-below-watermark/race.json")),
  admission: admissionSchema.parse(JSON.parse(readAccepted("admission/escrow/admission.json"))),
  bill: ledgerSnapshotV1Schema.parse(JSON.parse(readAccepted("forgery/untouched/book.json"))),
  forged: ledgerSnapshotV1Schema.parse(JSON.parse(readAccepted("forgery/resealed/book.json"))),
};

test.each(languages)(
  "the card illustrations in language %s show the recorded results in text that is legible at a width of 300 pixels",
  (language) => {
    const scenes = buildScenes(language, recorded);
    const svgs = Object.values(scenes).map((scene) => renderCard({ ...card, language, scene }));
    for (const svg of svgs) {
      const sizes = [...svg.matchAll(/font-size="(\d+)"/g)].map(([, size]) => Number(size));
      // Only the site's name is smaller than 60 pixels.
      expect(sizes.filter((size) => size < 60)).toEqual([40]);
      expect(svg).not.toMatch(/undefined|NaN/);
    }
    expect(scenes["blog-why-the-watermark"]?.lines.join()).toMatch(/\b28 of 98\b|98通り中28通り/);
    expect(scenes["home"]?.illustration).toContain(">Ana<");
    expect(scenes["blog-the-append-only-ledger"]?.illustration).toContain(">1,600<");
  },
);
