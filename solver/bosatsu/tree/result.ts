/** The `Result` of `lib/formats/result.ts`, which the compiler may not import. */
export type Result<Value, Failure> =
  | { readonly ok: true; readonly value: Value }
  | { readonly ok: false; readonly error: Failure };
