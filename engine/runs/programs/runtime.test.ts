import type { Run } from "@receipts/formats/engine/manifest.ts";
import { describe, expect, onTestFinished, test } from "vitest";
import type { Program } from "./program.ts";
import { describeNode, usesNode } from "./runtime.ts";
import { describeTool } from "./tools.ts";

// `tests/clients/runtimes.nightly.test.ts` starts receipts with the real runtimes.

describe.for(["bun", "deno"])("a process that has a version of %s", (name) => {
  test("does not pass for Node", () => {
    Object.defineProperty(process.versions, name, { value: "1.2.3", configurable: true });
    onTestFinished(() => void Reflect.deleteProperty(process.versions, name));
    expect(describeNode()).toBe(`none (${name} 1.2.3)`);
    expect(() => describeTool("node")).toThrow(
      `started with ${name} 1.2.3. Start receipts with Node`,
    );
  });
});

const shell: Program = { kind: "executable", file: "/bin/sh" };

test.for<readonly [string, Program, Partial<Run>, boolean]>([
  ["a Node script", { kind: "node", reads: [] }, {}, true],
  ["a shell with the tool node", shell, { tools: [{ name: "node", version: "24.0" }] }, true],
  ["a shell that may start processes", shell, { requires: ["child-processes"] }, true],
  ["a shell with another tool", shell, { tools: [{ name: "bun", version: "1.5" }] }, false],
])("whether %s uses this process's Node", ([, program, run, expected]) => {
  expect(usesNode({ requires: [], ...run } as Run, program)).toBe(expected);
});
