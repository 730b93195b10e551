import { parsePlainJson } from "@receipts/formats/json/plain-json.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import { $ZodError } from "zod/v4/core";
import { type CertificateResult, verifyCertificate } from "./certificate.ts";

/**
 * Verifies an admission result. Returns a failure with a message, instead of throwing, if the text is not an admission
 * result.
 */
export function tryVerifyCertificate(text: string): Result<CertificateResult, string> {
  try {
    return success(verifyCertificate(text));
  } catch (error) {
    if (error instanceof SyntaxError) return failure(`invalid JSON: ${error.message}`);
    if (error instanceof $ZodError) {
      if (isCompact(text)) {
        return failure(
          "not a full admission result: --compact omits the claims to verify. Run yichus admit without --compact.",
        );
      }
      const [issue] = error.issues;
      return failure(`not an admission result: ${issue?.message} at /${issue?.path.join("/")}`);
    }
    throw error;
  }
}

function isCompact(text: string): boolean {
  const json = parsePlainJson(text);
  const schema = typeof json === "object" && json !== null && "schema" in json && json.schema;
  return schema === "yichus.compact/1";
}
