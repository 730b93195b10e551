import { readFileSync } from "node:fs";
import { decodeAdmission } from "@receipts/formats/solver/admission.ts";
import { sentencesOf } from "@receipts/formats/solver/admission-sentences.ts";
import { expect, test } from "vitest";
import { htmlOf } from "../markup/html.ts";
import { element } from "../markup/markup.ts";
import { priceFigures } from "../views/figures.ts";
import { sentence } from "../views/sentence.ts";
import { admissionWords } from "./admission-words.ts";
import { emphasised, type Sentence } from "./sentence.ts";

const accepted = ["escrow/admission.json", "parity/admission-parity.json"].map((name) =>
  decodeAdmission(
    readFileSync(new URL(`../../accepted/admission/${name}`, import.meta.url), "utf8"),
  ),
);

const plain = (of: Sentence) =>
  of.map((part) => (typeof part === "string" ? part : part.strong)).join("");

test("a deferral is explained in the command line's sentences, with the invariant in bold", () => {
  const { why } = admissionWords.en;
  for (const admission of accepted) {
    for (const operation of admission.operations) {
      const said = why(operation, admission);
      const printed = sentencesOf(operation, admission);
      const isRange = (it: string) => it.includes("is admitted only if");
      expect(printed).toEqual(expect.arrayContaining(said.map(plain)));
      expect(said.map(plain)).toEqual(expect.arrayContaining(printed.filter((it) => !isRange(it))));
      if (operation.verdict === "deferred") expect(htmlOf(said.map(sentence))).toContain("<b>");
    }
  }
});

test.for(["en", "ja"] as const)(
  "a deferral in %s states the largest admissible amount once",
  (language) => {
    const [admission] = accepted;
    const t4 = admission?.operations.find(({ id }) => id === "t4");
    if (admission === undefined || t4 === undefined) throw new Error("the sample has no t4");
    const text = admissionWords[language].why(t4, admission).map(plain).join(" ");
    expect(text.match(/at most 70|70 以下/g)).toHaveLength(1);
  },
);

test("parts are set off wherever they stand, and what is not there is passed over", () => {
  expect(emphasised("b of a and b", ["a", "b", "", "c"])).toEqual([
    { strong: "b" },
    " of ",
    { strong: "a" },
    " and ",
    { strong: "b" },
  ]);
});

test("an exact best is called the most, by table and by sorted prefix; a bound is called a bound", () => {
  const words = admissionWords.en.rounds;
  const text = (proof: "table" | "sorted prefix" | "bound") => {
    const best = { size: 2, proof };
    const price = { admitted: 1, arrivalSerial: 1, bestAnyOrder: best, bestFixedOrder: best };
    return htmlOf(
      element(
        "div",
        {},
        priceFigures(price, words, (at) => at),
      ),
    );
  };
  for (const proof of ["table", "sorted prefix"] as const) {
    expect(text(proof)).toContain(words.best);
    expect(text(proof)).toContain(words.fixed);
  }
  expect(text("bound")).toContain(words.bestAtMost);
  expect(text("bound")).toContain(words.fixedAtMost);
});
