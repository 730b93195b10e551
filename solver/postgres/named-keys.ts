import { inMessage } from "@receipts/formats/text/message-text.ts";
import { newBalance } from "../admission/program/ask-touched.ts";
import type { Program } from "../admission/program/program.ts";
import { AdmissionError } from "./error.ts";
import type { Session } from "./session.ts";
import { readRows } from "./statements.ts";
import type { Table } from "./table.ts";

/**
 * Checks the keys that bounds and properties name, and returns a warning for each that has no row. Throws an
 * `AdmissionError` if the invariant could never apply or could not be evaluated.
 */
export async function checkNamedKeys(
  session: Session,
  table: Table,
  program: Program,
): Promise<readonly string[]> {
  const { bounds, properties } = program.specification;
  const named = [
    ...bounds.flatMap(({ name, key }) => (key === undefined ? [] : { name, key, isRead: false })),
    ...[...bounds.map(({ name, sum = [] }) => ({ name, keys: sum })), ...properties].flatMap(
      ({ name, keys }) => keys.map((key) => ({ name, key, isRead: true })),
    ),
  ];
  const keysOf = async (keys: readonly string[]) => {
    const [rows = []] = await session(readRows(table, keys.filter(table.canStore)));
    return rows.map(([key]) => key ?? "");
  };
  const found = new Set(named.length === 0 ? [] : await keysOf(named.map(({ key }) => key)));
  const warnings: string[] = [];
  for (const { name, key, isRead } of named.filter((each) => !found.has(each.key))) {
    const problem = `${table.sql} has no key ${inMessage(key)}, which the limit ${inMessage(name)} names`;
    const [twin] = await keysOf([key, key.trim(), key.trim().toLowerCase()]);
    if (twin !== undefined) {
      throw new AdmissionError("setup", `${problem}; did you mean ${inMessage(twin)}?`);
    }
    if (!table.canStore(key) || (isRead && newBalance(program, key) === undefined)) {
      throw new AdmissionError("setup", `${problem}; correct the key or insert its row.`);
    }
    warnings.push(`${problem}.`);
  }
  return warnings;
}
