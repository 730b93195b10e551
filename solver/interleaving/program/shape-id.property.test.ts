import fc from "fast-check";
import { expect, test } from "vitest";
import { toList } from "../../bosatsu/evaluate/data.ts";
import type { Value } from "../../bosatsu/tree/value.ts";
import { assertProperty } from "../../property.testing.ts";
import { createShapeInterner } from "./shape-id.ts";

/** Lists of optional pairs. Values that differ in length, depth or constructor may contain the same parts. */
const values: fc.Arbitrary<Value> = fc
  .array(
    fc.oneof(
      fc.constant([0] as const),
      fc
        .tuple(fc.constantFrom<Value>(0, 1, 2n ** 70n, -1), fc.constantFrom("", "0", "1"))
        .map(([number, text]) => [1, [0, number, text]] as const),
    ),
    { maxLength: 4 },
  )
  .map((items) => toList(items));

const serialize = (value: Value): string =>
  JSON.stringify(value, (_, part) => (typeof part === "bigint" ? `${part}n` : part));

test("property: two values have the same shape id if and only if they are equal", () => {
  let equalPairCount = 0;
  assertProperty(
    fc.property(fc.array(values, { minLength: 2, maxLength: 12 }), (all) => {
      const getShapeId = createShapeInterner();
      const shapeIds = all.map(getShapeId);
      for (const [index, one] of all.entries()) {
        for (const [otherIndex, other] of all.slice(0, index).entries()) {
          expect(shapeIds[index] === shapeIds[otherIndex]).toBe(
            serialize(one) === serialize(other),
          );
          if (serialize(one) === serialize(other)) equalPairCount += 1;
        }
      }
    }),
    { reached: () => expect(equalPairCount).toBeGreaterThan(20) },
  );
});

test("a value with several representations, or a function, has no shape id", () => {
  expect(createShapeInterner()([1, { opaque: "entries of a Dict" }])).toBeUndefined();
  expect(createShapeInterner()(-0)).toBeUndefined();
  expect(createShapeInterner()(() => 0)).toBeUndefined();
});
