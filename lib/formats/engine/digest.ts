import * as z from "zod";

export const digestSchema = z.strictObject({
  sha256: z.string().regex(/^[0-9a-f]{64}$/, "64 lowercase hex digits"),
});
