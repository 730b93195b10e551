import fc from "fast-check";
import { serialize } from "pg-protocol";
import { expect, test } from "vitest";
import { makeSplitter, typeOf } from "./messages.ts";
import { takeUnit } from "./units.ts";

test.for([
  ["PBDES", "PBDE sync", ""],
  ["PBDEHS", "PBDE sync", ""],
  ["PBEPBDES", "PBE more, PBDE sync", ""],
  ["PDHBES", "PD flush, BE sync", ""],
  ["BECCS", "BECC sync", ""],
  ["BECPBES", "BE more, CPBE sync", ""],
  ["PBDEH", "PBDE flush", ""],
  ["CQX", "C more, Q query,  terminate", ""],
  ["PBE", "", "PBE"],
  ["PBEC", "", "PBEC"],
  [`${"C".repeat(14)}EHS`, `${"C".repeat(14)}E sync`, ""],
  [`${"C".repeat(40)}BES`, `${"C".repeat(40)}BE sync`, ""],
] as const)("the messages %s are cut into the units %s", ([types, expected, rest]) => {
  const inbox = [...types].map((type): Buffer => Buffer.from(type));
  const units: string[] = [];
  for (let unit = takeUnit(inbox); unit !== undefined; unit = takeUnit(inbox)) {
    units.push(`${unit.messages.map(typeOf).join("").replace("X", "")} ${unit.end}`);
  }
  expect([units.join(", "), inbox.join("")]).toEqual([expected, rest]);
});

test("a stream gives the same messages however it is chunked", () => {
  const law = fc.property(
    fc.array(fc.string()),
    fc.array(fc.integer({ min: 1, max: 12 })),
    (texts, sizes) => {
      const messages = texts.flatMap((text) => [serialize.query(text), serialize.sync()]);
      let rest = Buffer.concat(messages);
      const split = makeSplitter();
      const found = [...sizes, rest.length].flatMap((size) => {
        const chunk = rest.subarray(0, size);
        rest = rest.subarray(size);
        return split(chunk);
      });
      expect(found).toEqual(messages);
    },
  );
  fc.assert(law);
});
