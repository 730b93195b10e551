import { expect, test } from "vitest";
import { typeText } from "../report/type-text.ts";
import { ask } from "./ask.ts";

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
  const asked = ask([shop], expression);
  if (!asked.ok) throw new Error(asked.faults.join());
  expect(typeText(asked.type)).toBe(type);
});

test("a fault is told by its place in the expression", () => {
  const asked = ask([shop], "price.add(pirce)");
  expect(asked).toEqual({
    ok: false,
    faults: [
      expect.stringMatching(
        /^expression:1:11: VarNotInScope\n[\s\S]*1 \| price.add\(pirce\)[\s\S]*`price`/,
      ),
    ],
  });
});

test("a name that several packages export is left to choose", () => {
  const asked = ask([], "map(Some(1), x -> x)");
  expect(asked.ok ? "" : asked.faults.join()).toMatch(/export it\. Import it from one of them/);
});

test("a fault of a source is told by its own place", () => {
  const asked = ask([{ path: "a.bosatsu", text: "package A\nx = nope" }], "1");
  expect(asked).toEqual({ ok: false, faults: [expect.stringMatching(/^a.bosatsu:2:5: VarNot/)] });
});
