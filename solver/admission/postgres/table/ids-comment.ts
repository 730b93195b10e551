import { readPlainJson } from "@receipts/formats/json/plain-json.ts";
import * as z from "zod";

export const idsCommentPrefix = "Operations applied by yichus: ";

const recordSchema = z.object({
  /** The table and column that the operations changed. `schema` is set if it is not that of the ids table. */
  schema: z.string().optional(),
  table: z.string(),
  column: z.string(),
  /** The table's oid and the column's number, which a rename keeps. Releases before 0.6.0 wrote none. */
  origin: z.string().optional(),
  /** The scale of the recorded amounts that have no decimal point. */
  scale: z.int().min(0).max(18),
  /** The triggers, constraints and policies that the user has been told about. */
  announced: z.array(z.string()).default([]),
});

/** The description of an ids table, which is stored as its comment. Release 0.3.0 wrote none. */
export type IdsRecord = z.output<typeof recordSchema>;

export function parseIdsComment(comment: string | null): IdsRecord | undefined {
  if (comment?.startsWith(idsCommentPrefix) !== true) return undefined;
  const json = readPlainJson(comment.slice(idsCommentPrefix.length));
  return json.ok ? recordSchema.safeParse(json.value).data : undefined;
}

/** Returns the statement that stores the record. `comment` takes no parameters, so the text is a literal. */
export function formatCommentSql(idsSql: string, record: IdsRecord): string {
  const text = `${idsCommentPrefix}${JSON.stringify(record)}`.replaceAll("'", "''");
  const literal = text.includes("\\") ? `E'${text.replaceAll("\\", "\\\\")}'` : `'${text}'`;
  return `comment on table ${idsSql} is ${literal}`;
}
