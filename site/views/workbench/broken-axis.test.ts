import { expect, test } from "vitest";
import { breakAxis } from "./broken-axis.ts";

test.for([
  ["near limits", [0n, 200n], [0n, 200n]],
  ["a distant cap", [0n, 5000n], [0n, 201n]],
  ["a distant floor and cap", [-5000n, 5000n], [-5000n, -4818n]],
] as const)("the axis of a band from 40 to 160 with %s", ([, limits, expected]) => {
  const points = limits.map((limit) => ({ low: limit, high: limit }));
  const { warp } = breakAxis([{ low: 40n, high: 160n }, ...points]);
  expect(limits.map(warp)).toEqual(expected);
  expect(warp(160n) - warp(40n)).toBe(120n);
});
