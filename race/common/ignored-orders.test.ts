import { expect, test } from "vitest";
import { getOrderNotes } from "./ignored-orders.ts";

// biome-ignore format: one case per line
test.for([
  [[], ["ids"], '--ignore-order ids or the option ignoreOrder: ["ids"].'],
  [[], ["ids", "rows"], '--ignore-order rows --ignore-order ids or the option ignoreOrder: ["rows", "ids"].'],
  [["ids"], ["ids", "rows"], '--ignore-order ids --ignore-order rows or the option ignoreOrder: ["ids", "rows"].'],
] as const)("with %j ignored and %j in the way, one note has the whole option", ([ignored, suggested, advice]) => {
  const suggestions = getOrderNotes(ignored, suggested).filter((note) => typeof note === "string");
  expect(suggestions).toEqual([expect.stringContaining(`with ${advice}`)]);
});
