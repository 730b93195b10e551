import { $ZodError } from "zod/v4/core";
import { type Certified, certify } from "./certificate.ts";

/** Checks a result, or returns a message if the text is not one. */
export function certifiedIn(text: string): Certified | string {
  try {
    return certify(text);
  } catch (error) {
    if (error instanceof SyntaxError) return `invalid JSON: ${error.message}`;
    if (error instanceof $ZodError) {
      const [issue] = error.issues;
      return `not an admission result: ${issue?.message} at /${issue?.path.join("/")}`;
    }
    throw error;
  }
}
