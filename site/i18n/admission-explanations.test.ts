import { readFileSync } from "node:fs";
import { decodeAdmission } from "@receipts/formats/solver/admission.ts";
import { explainOperation } from "@receipts/formats/solver/admission-messages.ts";
import { expect, test } from "vitest";
import { renderHtml } from "../markup/html.ts";
import { element } from "../markup/markup.ts";
import { renderPriceFigures } from "../views/admission-figures.ts";
import { renderRichText } from "../views/rich-text.ts";
import { admissionMessages } from "./messages/admission.ts";
import { emphasise, type RichText } from "./rich-text.ts";

const accepted = ["escrow/admission.json", "parity/admission-parity.json"].map((name) =>
  decodeAdmission(
    readFileSync(new URL(`../../accepted/admission/${name}`, import.meta.url), "utf8"),
  ),
);

const toPlainText = (richText: RichText) =>
  richText.map((part) => (typeof part === "string" ? part : part.strong)).join("");

test("a deferral is explained in the command line's sentences, with the invariant in bold", () => {
  const { explainVerdict } = admissionMessages.en;
  for (const admission of accepted) {
    for (const operation of admission.operations) {
      const explanation = explainVerdict(operation, admission);
      const printed = explainOperation(operation, admission);
      const isRange = (it: string) => it.includes("is admitted only if");
      expect(printed).toEqual(expect.arrayContaining(explanation.map(toPlainText)));
      expect(explanation.map(toPlainText)).toEqual(
        expect.arrayContaining(printed.filter((it) => !isRange(it))),
      );
      if (operation.verdict === "deferred")
        expect(renderHtml(explanation.map(renderRichText))).toContain("<b>");
    }
  }
});

test.for(["en", "ja"] as const)(
  "a deferral in %s states the largest admissible amount once",
  (language) => {
    const [admission] = accepted;
    const t4 = admission?.operations.find(({ id }) => id === "t4");
    if (admission === undefined || t4 === undefined) throw new Error("the sample has no t4");
    const text = admissionMessages[language]
      .explainVerdict(t4, admission)
      .map(toPlainText)
      .join(" ");
    expect(text.match(/at most 70|70 以下/g)).toHaveLength(1);
  },
);

test("emphasise marks each given part wherever it occurs, and ignores empty or absent parts", () => {
  expect(emphasise("b of a and b", ["a", "b", "", "c"])).toEqual([
    { strong: "b" },
    " of ",
    { strong: "a" },
    " and ",
    { strong: "b" },
  ]);
});

test("labels a best size proved by table or sorted prefix as exact, and an upper bound as a bound", () => {
  const messages = admissionMessages.en.rounds;
  const text = (proof: "table" | "sorted prefix" | "bound") => {
    const best = { size: 2, proof };
    const price = { admitted: 1, arrivalSerial: 1, bestAnyOrder: best, bestFixedOrder: best };
    return renderHtml(
      element(
        "div",
        {},
        renderPriceFigures(price, messages, (at) => at),
      ),
    );
  };
  for (const proof of ["table", "sorted prefix"] as const) {
    expect(text(proof)).toContain(messages.best);
    expect(text(proof)).toContain(messages.fixed);
  }
  expect(text("bound")).toContain(messages.bestAtMost);
  expect(text("bound")).toContain(messages.fixedAtMost);
});
