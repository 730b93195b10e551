import { chmodSync } from "node:fs";
import { expect, test } from "vitest";
import { newRepository } from "../../git/repository.testing.ts";
import { inRoot } from "../../project.ts";
import { added, addOutput, listNames, runNamed } from "../discovery/project.testing.ts";
import { inMemoryBytesMax } from "../inputs/content.ts";
import { type Benchmark, expectRecorded } from "./toolchains.testing.ts";

// toolchains.nightly.test.ts has cargo, Go and Java.
test.each<Benchmark>([
  {
    script: "npm run --silent bench",
    files: { "package.json": '{"scripts":{"bench":"echo 12"}}' },
    tools: ["npm"],
    says: "~/.npmrc",
  },
  {
    script: "make bench",
    files: {
      Makefile: "-include $(HOME)/.config.mk\nbench:\n\t@echo 12\n",
      "../home/.config.mk": "V = 1\n",
    },
    tools: ["make"],
    says: "~/.config.mk",
  },
  {
    script: "cc -o timer timer.c && ./timer",
    files: {
      "timer.c": '#include <stdio.h>\nint main(void) { puts("12"); }\n',
      ".gitignore": "timer\n",
    },
    tools: ["cc"],
    says: "timer",
  },
])(
  "$script is recorded beside settings and warm caches, with its tools and without build products",
  expectRecorded,
);

test.each([
  ["node -p 12 >time.txt", true],
  ["echo node", false],
  ["PATH=bin node", false],
])("a recording of `%s` names the installed Node: %s", async (script, isNamed) => {
  newRepository({ "bin/node": "#!/bin/sh\necho 12\n" });
  chmodSync(inRoot("bin/node"), 0o755);
  const { tools = [] } = await added("bench", script, { recorded: true });
  expect(listNames(tools).includes("node")).toBe(isNamed);
});

test("a command that replaces a large old build is still traced", async () => {
  newRepository({ main: "a".repeat(inMemoryBytesMax + 1) });
  const script = "rm -f main && cp /bin/true main && ./main";
  expect(await addOutput("bench", script, { recorded: true })).not.toContain("was not traced");
  expect(runNamed("bench")).toMatchObject({ materials: [], temporary: ["main"] });
});
