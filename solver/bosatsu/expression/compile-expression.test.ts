import { expect, test } from "vitest";
import { formatType } from "../report/type-text.ts";
import { compileExpression } from "./compile-expression.ts";

const shop = {
  path: "shop.bosatsu",
  text: "package Shop\nexport price\n\nsecret = 3\nprice = secret.add(1)",
};

test.each([
  ["1", "Int"],
  ["add(1, 2)", "Int"],
  ["price", "Int"],
  ["secret.mul(2)", "Int"],
  ["x -> [x]", "forall a. a -> List[a]"],
  ["render_Json(JInt(1))", "String"],
  ["it = 1\nit.add(price)", "Int"],
  ["get_Array", "forall a. (Array[a], Int64) -> Option[a]"],
])("%s has the type %s", (expression, type) => {
  const result = compileExpression([shop], expression);
  if (!result.ok) throw new Error(result.error.join());
  expect(formatType(result.value.type)).toBe(type);
});

test("an error is located relative to the expression", () => {
  const result = compileExpression([shop], "price.add(pirce)");
  expect(result).toEqual({
    ok: false,
    error: [
      expect.stringMatching(
        /^expression:1:11: VarNotInScope\n[\s\S]*1 \| price.add\(pirce\)[\s\S]*`price`/,
      ),
    ],
  });
});

test("a name that several packages export is not imported automatically", () => {
  const result = compileExpression([], "map(Some(1), x -> x)");
  expect(result.ok ? "" : result.error.join()).toMatch(/export it\. Import it from one of them/);
});

test("an error in a source is located in that source", () => {
  const result = compileExpression([{ path: "a.bosatsu", text: "package A\nx = nope" }], "1");
  expect(result).toEqual({ ok: false, error: [expect.stringMatching(/^a.bosatsu:2:5: VarNot/)] });
});
