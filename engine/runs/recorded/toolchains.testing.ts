import { execFileSync } from "node:child_process";
import { expect, vi } from "vitest";
import { commit, newRepository } from "../../git/repository.testing.ts";
import { inRoot } from "../../project.ts";
import { acceptAll, addOutput, read, rerunReport, runNamed } from "../discovery/project.testing.ts";

const settings = {
  "../home/.npmrc": "offline=true\nupdate-notifier=false\n",
  "../home/.cargo/config.toml": "[net]\noffline = true\n",
  "../home/.config/go/env": "GOPROXY=off\n",
  // Go would start a background process that outlives the test.
  "../home/.config/go/telemetry/mode": "off",
};

export type Benchmark = {
  script: string;
  files: Record<string, string>;
  tools: string[];
  says: string;
};

/** Runs a benchmark by hand, then records it, and checks its tools and outputs. */
export async function expectRecorded({ script, files, tools, says }: Benchmark): Promise<void> {
  newRepository({ ...files, ...settings });
  if (tools.includes("cargo")) {
    // rustup finds its toolchains through the real home directory.
    const rust = execFileSync("rustc", ["--print", "sysroot"], { encoding: "utf8" }).trim();
    vi.stubEnv("PATH", process.env["PATH"]?.replace(":", `:${rust}/bin:`));
  }
  vi.stubEnv("HOME", inRoot("../home"));
  for (const name of Object.keys(process.env).filter((it) => /^(?:npm_|CARGO_|XDG_|GO)/i.test(it)))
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
}
