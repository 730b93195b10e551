import * as z from "zod";
import { toCanonicalJson } from "../json/canonical-json.ts";
import { idSchema } from "./ledger-values.ts";

/**
 * The last link of a group's hash chain at one point in time. If it is stored outside the ledger, it can reveal that
 * journals were later removed from the end, which the chain itself cannot show.
 */
export const headSchema = z.strictObject({
  group: idSchema,
  sequence: z.int().min(1),
  /** The SHA-256 digest in the group's last journal, which also covers all earlier journals. */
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
