import { $ZodError } from "zod/v4/core";
import { type Certified, certify } from "./certificate.ts";

/** Checks a result, or returns a message if the text is not one. */
export function certifiedIn(text: string): Certified | string {
  try {
    return certify(text);
  } catch (error) {
    if (error instanceof SyntaxError) return `this is not JSON: ${error.message}`;
    if (error instanceof $ZodError) {
      const [issue] = error.issues;
      return `this is not an admission result: ${issue?.message} at /${issue?.path.join("/")}`;
    }
    throw error;
  }
}
