import * as z from "zod";
import { toCanonicalJson } from "../json/canonical-json.ts";
import { idSchema } from "./ledger-values.ts";

/**
 * The head of a group's hash chain at one moment. When stored outside the ledger, it reveals a later truncation, which
 * the chain itself cannot show.
 */
export const headSchema = z.strictObject({
  group: idSchema,
  sequence: z.int().min(1),
  /** The SHA-256 that the group's last journal carries, which covers all before it. */
  digest: z.string().regex(/^[0-9a-f]{64}$/, { error: "64 hexadecimal digits" }),
});

export const headsSchema = z.strictObject({
  schema: z.literal("evenly.heads/1"),
  heads: z.array(headSchema),
});

export type ChainHead = z.output<typeof headSchema>;
export type ChainHeads = z.output<typeof headsSchema>;

export function encodeHeads(heads: ChainHeads): string {
  return toCanonicalJson(z.encode(headsSchema, heads));
}
