import { expect, test } from "vitest";
import { runReceipts } from "../command-line.testing.ts";
import { newRepository } from "../git/repository.testing.ts";
import self from "../package.json" with { type: "json" };
import { root } from "../project.ts";

test.for([
  ["an older integration", '{"version": "0.11.0"}', "0.11.0"],
  ["a newer integration", '{"version": "99.0.0"}', "99.0.0"],
  ["the integration of its own release", JSON.stringify({ version: self.version }), undefined],
  ["an unreadable integration", "{", undefined],
] as const)("accept beside %s stops only for another release", async ([, text, release]) => {
  newRepository({ "node_modules/@receipts/astro/package.json": text });
  const { status, output } = await runReceipts(root, ["accept"]);
  expect(status, output).toBe(release === undefined ? 0 : 2);
  expect(/@receipts\/astro is release (\S+),.*receipts-astro\.tgz/.exec(output)?.[1]).toBe(release);
});
