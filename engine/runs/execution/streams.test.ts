import { PassThrough } from "node:stream";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { expect, test } from "vitest";
import { omissionLine } from "../../results/output-end.ts";
import { collectStreams } from "./streams.ts";

// ../../output-limits.nightly.test.ts floods these streams with real bytes.

const run: Run = {
  id: "flood",
  title: { en: "Flood" },
  directory: ".",
  command: ["yes"],
  exitCode: 0,
  materials: [],
  products: [],
  byproducts: [{ name: "stdout" }, { name: "stderr" }],
  requires: [],
  pages: [],
};

/** Returns a chunk that has a length but no bytes, and so needs no memory. */
function createChunk(length: number) {
  return { length, copy: () => length };
}

test.for([
  ["standard output", 1],
  ["standard error", 2],
] as const)(
  "a run is stopped at the first byte beyond the limit of its kept %s",
  ([name, descriptor]) => {
    const pipe = new PassThrough();
    const floods: string[] = [];
    collectStreams([...Array(descriptor), pipe], run, (message) => floods.push(message));
    pipe.emit("data", createChunk(2_147_483_647));
    expect(floods).toEqual([]);
    pipe.emit("data", createChunk(1));
    expect(floods).toEqual([
      expect.stringContaining(`printed more than 2,147,483,647 bytes to ${name}`),
    ]);
    expect(pipe.isPaused()).toBe(true);
  },
);

test("a standard error that is not kept retains only its last 16 MiB, and stops no run", () => {
  const pipe = new PassThrough();
  const floods: string[] = [];
  const observed: Run = { ...run, observed: true, byproducts: [{ name: "stdout" }] };
  const { stderr } = collectStreams([null, null, pipe], observed, (text) => floods.push(text));
  const mebibyte = Buffer.alloc(2 ** 20, "a");
  for (let count = 0; count < 20; count += 1) pipe.emit("data", mebibyte);
  pipe.emit("data", Buffer.from("end"));
  const [first, ...blocks] = stderr();
  const retained = Buffer.concat(blocks);
  expect([floods, String(first), String(retained.subarray(-4))]).toEqual([
    [],
    omissionLine,
    "aend",
  ]);
  expect(retained.length).toBeLessThanOrEqual(16 * 2 ** 20);
});
