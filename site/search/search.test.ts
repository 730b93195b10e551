import { expect, test } from "vitest";
import { createSearch, getExcerpt } from "./search.ts";

const find = createSearch(
  Object.entries({
    "docs/a/": "Letting a debt go is a write-off.",
    "docs/b/": "Getting started takes a minute.",
    "docs/c/": "An entry may double the debt, and double it again in the next entry.",
    "docs/d/": "A double-entry ledger has a watermark, and many other things besides that one.",
    "docs/e/": "複式簿記の台帳です。",
    "docs/f/": "Deploying the site.",
  }).map(([address, text]) => ({ address, title: "", heading: "", text })),
);

test.for([
  ["a word that a page contains, without matching similar words", "getting", ["b"], [], []],
  ["a phrase, ranked above the same words scattered", "double-entry", ["d", "c"], [], []],
  ["a word that no page contains", "ledger vitest", ["d"], ["vitest"], []],
  [
    "words that no single section contains together",
    "getting started ledger",
    ["b"],
    ["ledger"],
    [],
  ],
  ["a typo", "wattermark", ["d"], [], ["wattermark"]],
  ["part of a Japanese phrase", "複式簿記とは", ["e"], [], ["複式簿記とは"]],
  ["a Japanese term that only an English page has", "デプロイ", ["f"], [], ["デプロイ"]],
  ["a query without any match", "zzz", [], ["zzz"], []],
  ["punctuation alone", "( *", [], [], []],
] as const)("search reports what it matched for %s", ([, query, pages, dropped, approximate]) => {
  const result = find(query);
  expect({
    ...result,
    sections: result.sections.map(({ address }) => address.split("/")[1]),
  }).toEqual({
    sections: pages,
    dropped,
    approximate,
  });
});

test("an excerpt begins and ends between words", () => {
  const text = "alpha bravo charlie delta echo foxtrot golf hotel india juliett";
  expect(getExcerpt(text, "Echo", 24)).toBe("…delta echo foxtrot golf…");
});
