import { createHash } from "node:crypto";
import {
  type CatalogRelation,
  findRelation,
  quoteIdentifier,
  splitQualifiedName,
} from "./catalog.ts";
import { AdmissionError } from "./error.ts";
import { QueryFailure, type QuerySession } from "./session.ts";
import { type BalanceTable, requirePrivilege } from "./table.ts";

/** The table that records each applied operation, in the transaction that applies it. */
export type IdsTable = { readonly name: string; readonly sql: string };

export type IdsOptions = {
  readonly idsTable?: string | undefined;
  readonly isDryRun: boolean;
  readonly onNotice: (message: string) => void;
};

const definition = `(id text collate "C" primary key, operation text not null, input text not null, applied_at timestamptz not null default now())`;

/** Returns the ids table, and creates it on first use. In a dry run, returns undefined if the table does not exist yet. */
export async function openIdsTable(
  session: QuerySession,
  table: BalanceTable,
  { idsTable, isDryRun, onNotice }: IdsOptions,
): Promise<IdsTable | undefined> {
  const nameParts = idsTable === undefined ? [getDefaultName(table)] : splitQualifiedName(idsTable);
  const path = nameParts.length === 1 ? [table.schema, ...nameParts] : nameParts;
  const sql = quoteIdentifier(...path);
  let relation = await findRelation(session, path);
  if (relation === undefined) {
    if (isDryRun) return undefined;
    const failure = await tryCreateTable(session, sql);
    // If creation failed, another process may have won the race.
    relation = await findRelation(session, path);
    if (relation === undefined) {
      throw new AdmissionError(
        "setup",
        `The table of applied ids cannot be created (${failure}); the owner can run: create table ${sql} ${definition}.`,
      );
    }
    if (failure === undefined) onNotice(`Created the table ${sql} to record applied ids.`);
  }
  checkIdsTable(relation, sql, isDryRun);
  return { name: relation.name, sql };
}

/** PostgreSQL truncates longer identifiers, which could make two balance tables share one ids table. */
const identifierBytesMax = 63;

function getDefaultName({ name, balance }: BalanceTable): string {
  const fullName = `yichus_applied_${name}_${balance.name}`;
  if (Buffer.byteLength(fullName) <= identifierBytesMax) return fullName;
  return `yichus_applied_${createHash("sha256").update(fullName).digest("hex").slice(0, 16)}`;
}

/** Returns the server's message if the table could not be created. */
async function tryCreateTable(session: QuerySession, sql: string): Promise<string | undefined> {
  try {
    await session({ text: `create table ${sql} ${definition}` });
    return undefined;
  } catch (error) {
    if (error instanceof QueryFailure && error.sqlState !== undefined) return error.message;
    throw error;
  }
}

function checkIdsTable(
  { isTable, columns }: CatalogRelation,
  sql: string,
  isDryRun: boolean,
): void {
  const requiredColumns = ["id", "operation", "input"].flatMap(
    (columnName) => columns.find(({ name, type }) => name === columnName && type === "text") ?? [],
  );
  const [id] = requiredColumns;
  if (!isTable || requiredColumns.length < 3 || id?.isUnique !== true || !id.isDeterministic) {
    throw new AdmissionError(
      "setup",
      `${sql} exists but is not a table of applied ids; choose another name with --ids-table.`,
    );
  }
  requirePrivilege("select", requiredColumns, sql);
  if (!isDryRun) requirePrivilege("insert", requiredColumns, sql);
}
