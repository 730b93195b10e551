import { execFileSync } from "node:child_process";
import { chmodSync } from "node:fs";
import { expect, test, vi } from "vitest";
import { commit, newRepository } from "../../git/repository.testing.ts";
import { inRoot } from "../../project.ts";
import {
  acceptAll,
  added,
  addOutput,
  listNames,
  read,
  rerunReport,
  runNamed,
} from "../discovery/project.testing.ts";
import { inMemoryBytesMax } from "../inputs/content.ts";

const settings = {
  "../home/.npmrc": "offline=true\nupdate-notifier=false\n",
  "../home/.cargo/config.toml": "[net]\noffline = true\n",
  "../home/.config/go/env": "GOPROXY=off\n",
  // Go would start a background process that outlives the test.
  "../home/.config/go/telemetry/mode": "off",
};

type Benchmark = { script: string; files: Record<string, string>; tools: string[]; says: string };

const benchmarks: Benchmark[] = [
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
    script: "cargo run",
    files: {
      "Cargo.toml": '[package]\nname = "bench"\nversion = "0.1.0"\n',
      "build.rs": "fn main() {}",
      "src/main.rs": 'fn main() { println!("12"); }',
      ".gitignore": "target\n",
    },
    tools: ["cargo"],
    says: "warning: cargo looks at .git",
  },
  {
    script: "go run . 2>&1",
    files: {
      "go.mod": "module bench\n\ngo 1.18\n",
      "main.go": "package main\nfunc main() { println(12) }",
    },
    tools: ["go"],
    says: "~/.cache",
  },
  {
    script: "javac Bench.java && java Bench",
    files: {
      "Bench.java":
        "class Bench { public static void main(String[] a) { System.out.println(12); } }",
      ".gitignore": "*.class\n",
    },
    tools: ["javac", "java"],
    says: "Bench.class",
  },
];

test.each(benchmarks)(
  "$script is recorded beside settings and warm caches, with its tools and without build products",
  async ({ script, files, tools, says }) => {
    newRepository({ ...files, ...settings });
    // rustup finds its toolchains through the real home directory.
    const rust = execFileSync("rustc", ["--print", "sysroot"], { encoding: "utf8" }).trim();
    vi.stubEnv("PATH", process.env["PATH"]?.replace(":", `:${rust}/bin:`));
    vi.stubEnv("HOME", inRoot("../home"));
    for (const name of Object.keys(process.env).filter((it) =>
      /^(?:npm_|CARGO_|XDG_|GO)/i.test(it),
    ))
      vi.stubEnv(name, undefined);
    execFileSync("sh", ["-c", script], { stdio: "pipe" });
    commit();
    expect(await addOutput("bench", script, { recorded: true })).toContain(says);
    await acceptAll();
    const run = runNamed("bench");
    expect(run.tools?.filter(({ name }) => name !== "sh")).toEqual(
      tools.map((name) => ({ name, version: expect.stringMatching(/^\d+\.\d+$/) })),
    );
    expect(run.products).toEqual([]);
    expect(read("accepted/bench/stdout.txt")).toBe("12\n");
    expect(await rerunReport()).toMatch(/^recorded bench/);
  },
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
