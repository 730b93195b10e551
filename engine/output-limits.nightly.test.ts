import { expect, test } from "vitest";
import { expectFloodRefused, runCapped } from "./output-limits.testing.ts";
import { newProject } from "./runs/discovery/project.testing.ts";

// Further floods. In CI, output-limits.e2e.test.ts has one, and runs/execution/streams.test.ts checks the other limits.

test.for([["sh", "yes"]] as const)(
  "a flood in the second %s cell is refused with its line, and is in memory once",
  expectFloodRefused,
);

test.for([
  ["standard output", "cat /dev/zero"],
  ["standard error", "yes >&2"],
] as const)("a command that floods its kept %s is refused", ([name, script]) => {
  newProject({});
  const { status, output } = runCapped(2800, "add", "flood", "--stderr", "--", "sh", "-c", script);
  expect(output).toContain(`printed more than 2,147,483,647 bytes to ${name}`);
  expect(status).toBe(2);
});

test("a standard error that is not kept may exceed the memory, and a failure quotes its end", () => {
  newProject({ "a.sh": "dd if=/dev/zero bs=1M count=700 >&2; seq 5000 >&2; exit 1" });
  const { output } = runCapped(600, "add", "flood", "--", "sh", "a.sh");
  expect(output).toMatch(/\[earlier output omitted\]\n4801\n.*\n5000\n/s);
});
