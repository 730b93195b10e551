import { tryParseJson } from "@receipts/formats/json/try-parse-json.ts";

/** The input fields that are amounts, by operation. A result does not say which of its integers have decimals. */
export type AmountFields = ReadonlyMap<string, readonly string[]>;

/** Lists the amount fields that the text of a rules file declares. A specification in Bosatsu gives none. */
export function listAmountFields(rules: string): AmountFields {
  const operations: Readonly<Record<string, unknown>> = Object(
    Object(tryParseJson(rules)).operations,
  );
  return new Map(
    Object.entries(operations).map(([name, operation]) => {
      const legs: readonly unknown[] = [operation, Object(operation).legs].flat();
      const amounts = legs.map((leg): unknown => Object(leg).amount);
      return [name, amounts.filter((amount) => typeof amount === "string")];
    }),
  );
}
