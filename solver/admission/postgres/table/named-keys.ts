import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import type { AdmissionProgram } from "../../program/program.ts";
import { getDefaultBalance } from "../../program/sparse-problem.ts";
import { splitKeyParts } from "../../rules/composite-key.ts";
import { isRowBound, isRowExpression } from "../../rules/rules.ts";
import { AdmissionError } from "../error.ts";
import type { QuerySession } from "../session.ts";
import { readRows } from "./statements.ts";
import type { BalanceTable } from "./table.ts";
import { normalizeKeyPart } from "./temporal-keys.ts";

/**
 * Checks the keys that the specification's bounds and properties refer to, and returns a warning for each key that has
 * no row. Throws an `AdmissionError` if a bound or property could never apply or could not be evaluated.
 */
export async function checkNamedKeys(
  session: QuerySession,
  table: BalanceTable,
  program: AdmissionProgram,
): Promise<readonly string[]> {
  const { bounds, properties } = program.specification;
  const namedKeys = [
    ...bounds.flatMap(({ name, key }) =>
      key === undefined ? [] : { name, key, needsBalance: false },
    ),
    ...(program.rules?.bounds ?? []).flatMap((bound) => {
      const { name, key = [], except } = bound;
      const keys = [isRowBound(bound) ? key : [], isRowExpression(except) ? [] : (except ?? [])];
      return keys.flat().map((each) => ({ name, key: each, needsBalance: false }));
    }),
    ...[...bounds.map(({ name, sum = [] }) => ({ name, keys: sum })), ...properties].flatMap(
      ({ name, keys }) => keys.map((key) => ({ name, key, needsBalance: true })),
    ),
  ];
  const findExistingKeys = async (keys: readonly string[]) => {
    const [rows = []] = await session(readRows(table, keys.filter(table.canStore)));
    return rows.map(([key]) => key ?? "");
  };
  const existingKeys = new Set(
    namedKeys.length === 0 ? [] : await findExistingKeys(namedKeys.map(({ key }) => key)),
  );
  const warnings: string[] = [];
  for (const { name, key, needsBalance } of namedKeys.filter(
    (each) => !existingKeys.has(each.key),
  )) {
    checkDateSpelling(table, name, key);
    const problem = `${table.sql} has no key ${quoteInput(key)}, which the limit ${quoteInput(name)} names`;
    const [similarKey] = await findExistingKeys([key, key.trim(), key.trim().toLowerCase()]);
    if (similarKey !== undefined) {
      throw new AdmissionError("setup", `${problem}; did you mean ${quoteInput(similarKey)}?`);
    }
    if (!table.canStore(key) || (needsBalance && getDefaultBalance(program, key) === undefined)) {
      throw new AdmissionError("setup", `${problem}; correct the key or insert its row.`);
    }
    warnings.push(`${problem}.`);
  }
  return warnings;
}

function checkDateSpelling({ keyColumns }: BalanceTable, limit: string, key: string): void {
  const parts = keyColumns.length > 1 ? (splitKeyParts(key) ?? []) : [key];
  for (const [position, part] of parts.entries()) {
    const spelling = normalizeKeyPart(part, keyColumns[position]) ?? part;
    if (spelling === part) continue;
    throw new AdmissionError(
      "setup",
      `In the limit ${quoteInput(limit)}, write ${quoteInput(part)} as ${quoteInput(spelling)}.`,
    );
  }
}
