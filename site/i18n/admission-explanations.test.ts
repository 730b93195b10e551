import { readFileSync } from "node:fs";
import { renderAnyOrderCost } from "@receipts/astro/views/admission/rounds.ts";
import { decodeAdmission } from "@receipts/formats/solver/admission.ts";
import { explainOperation } from "@receipts/formats/solver/admission-messages.ts";
import { renderHtml } from "@receipts/markup/html.ts";
import { element } from "@receipts/markup/markup.ts";
import { emphasise, type RichText, renderRichText } from "@receipts/markup/rich-text.ts";
import { expect, test } from "vitest";
import { admissionMessages } from "./en/admission.ts";

const accepted = ["escrow/admission.json", "parity/admission-parity.json"].map((name) =>
  decodeAdmission(
    readFileSync(new URL(`../../accepted/admission/${name}`, import.meta.url), "utf8"),
  ),
);

const toPlainText = (richText: RichText) =>
  richText.map((part) => (typeof part === "string" ? part : part.strong)).join("");

test("the site explains a deferred operation with the same sentences as the CLI, and shows the invariant in bold", () => {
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
  "the explanation of a deferred operation in language %s states the largest admissible amount exactly once",
  (language) => {
    const [admission] = accepted;
    const t4 = admission?.operations.find(({ id }) => id === "t4");
    if (admission === undefined || t4 === undefined) throw new Error("the sample has no t4");
    const text = admissionMessages[language]
      .explainVerdict(t4, admission)
      .map(toPlainText)
      .join(" ");
    expect(text.match(/at most 70|70以下/g)).toHaveLength(1);
  },
);

test.for([
  [
    "t4",
    "t4 would put A below its floor (non-negative) by 10 if it ran after t1 and t2; at most 70 would fit.",
  ],
  ["t6", "t6 would put D over its cap (credit-cap) by 5 if it ran after t1; at most 20 would fit."],
])("the summary of the deferral of %s names the side of its bound", ([id, expected]) => {
  const operation = accepted[0]?.operations.find((it) => it.id === id);
  if (operation?.verdict !== "deferred") throw new Error(`the sample does not defer ${id}`);
  expect(toPlainText(admissionMessages.en.summarizeDeferral(operation, undefined))).toBe(expected);
});

test("emphasise marks every occurrence of each given substring, and ignores empty or absent substrings", () => {
  expect(emphasise("b of a and b", ["a", "b", "", "c"])).toEqual([
    { strong: "b" },
    " of ",
    { strong: "a" },
    " and ",
    { strong: "b" },
  ]);
});

test("the size of the largest admissible set is labelled as exact if it was proved, and as an upper bound otherwise", () => {
  const messages = admissionMessages.en.rounds;
  const renderWithProof = (proof: "table" | "sorted prefix" | "bound") => {
    const best = { size: 2, proof };
    const price = { admitted: 1, arrivalSerial: 1, bestAnyOrder: best, bestFixedOrder: best };
    return renderHtml(
      element(
        "div",
        {},
        renderAnyOrderCost(price, messages, (at) => at),
      ),
    );
  };
  for (const proof of ["table", "sorted prefix"] as const) {
    expect(renderWithProof(proof)).toContain(messages.bestAnyOrder);
    expect(renderWithProof(proof)).toContain(messages.bestFixedOrder(2));
  }
  expect(renderWithProof("bound")).toContain(messages.bestAnyOrderUpperBound);
  expect(renderWithProof("bound")).toContain(messages.bestFixedOrderUpperBound);
});
