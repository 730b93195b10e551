import { expect, test } from "vitest";
import { abbreviateCommand } from "./abbreviate-command.ts";

test.for([
  ["yichus admit . --result a.json", "yichus admit\u00a0…"],
  ["make", "make"],
  ["node bench.ts", "node bench.ts"],
  ["env A=1 make", "make\u00a0…"],
  ["env A=1 B=2 node bench.ts --rounds 3", "node bench.ts\u00a0…"],
  ["env -u A node bench.ts", "env -u\u00a0…"],
  ["env A=1", "env A=1"],
] as const)("the command %s is abbreviated to %s", ([command, expected]) => {
  expect(abbreviateCommand(command.split(" "))).toBe(expected);
});
