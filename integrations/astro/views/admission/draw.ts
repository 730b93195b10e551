import { failure, type Result, success } from "@receipts/formats/result.ts";
import type { Admission } from "@receipts/formats/solver/admission.ts";
import type { Markup } from "@receipts/markup/markup.ts";
import { lookUp } from "../names.ts";
import { listAmountFields } from "./amount-fields.ts";
import { renderBands } from "./bands.ts";
import { createEnglishText } from "./english.ts";
import { createJapaneseText } from "./japanese.ts";
import { type FigureRenderer, renderAnyOrderCost, renderWriteRounds } from "./rounds.ts";
import { renderVerdictTable } from "./verdict-table.ts";

/** The options of a view. A page stores them, so that a browser can draw the reader's result in the same way. */
export type AdmissionDrawing = {
  readonly kind: "verdicts" | "bands" | "writes" | "price";
  /** The name of the output that has the result. */
  readonly output: string;
  /** The start of the ids of the view's elements. */
  readonly prefix: string;
  readonly isJapanese: boolean;
  readonly names: Readonly<Record<string, string>>;
};

/** Returns a view, or the reason why the result has none. `rules` is the text of the result's first source. */
export function drawAdmission(
  { kind, prefix, isJapanese, names }: AdmissionDrawing,
  admission: Admission,
  { rules, renderFigure }: { readonly rules: string; readonly renderFigure: FigureRenderer },
): Result<Markup, string> {
  const text = (isJapanese ? createJapaneseText : createEnglishText)((name) => lookUp(names, name));
  const { database, keys, rounds, price } = admission;
  switch (kind) {
    case "verdicts": {
      const omitted = database?.failed?.[0]?.id ?? database?.alreadyApplied[0];
      if (omitted !== undefined)
        return failure(
          `the result has no verdict for ${omitted}, which the database rejected or had already applied. Show the run with <Transcript>`,
        );
      const getAnchor = (id: string) => `${prefix}-${id}`.replaceAll(/[\s/]/g, "-");
      const batch = { ...admission, amountFields: listAmountFields(rules) };
      return success(renderVerdictTable(batch, text, getAnchor));
    }
    case "bands":
      if (database?.steps !== undefined)
        return failure(
          "the operations were decided one at a time, so no interval holds for every order. Show them with <Verdicts>",
        );
      if (keys.length === 0) return failure("the batch touches no balance");
      return success(renderBands(admission, text, `bands-${prefix}`));
    case "writes":
      return success(renderWriteRounds(rounds, text.rounds, renderFigure));
    case "price":
      if (price === null) return failure("the run decided nothing, so it has no price");
      return success(renderAnyOrderCost(price, text.rounds, renderFigure));
  }
}
