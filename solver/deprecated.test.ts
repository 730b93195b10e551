import { expectTypeOf, test } from "vitest";
import type * as types from "yichus";

test("the deprecated type names of the library are aliases of the current ones", () => {
  // These are checked by the type checker, in `npm run check`.
  expectTypeOf<types.Checked>().toEqualTypeOf<types.CheckResult>();
  expectTypeOf<types.Evaluated>().toEqualTypeOf<types.EvaluationResult>();
  expectTypeOf<types.Refused>().toEqualTypeOf<types.FailureResult>();
  expectTypeOf<types.TextPlace>().toEqualTypeOf<types.SourceLocation>();
});
