import { expect, test } from "vitest";
import { decodeValues } from "../front-ends/proxy/values.ts";
import { readConstant } from "./plan-expressions.ts";

test.for([
  [25, "ana"],
  [0, undefined],
] as const)(
  "a binary parameter of the type with oid %i restricts a text column to %s",
  ([type, expected]) => {
    const [value] = decodeValues([Buffer.from("ana")], [1], [type]);
    expect(readConstant(`'${value}'::text`, "text")).toBe(expected);
  },
);
