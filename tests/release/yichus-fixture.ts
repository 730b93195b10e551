import { readFileSync, symlinkSync } from "node:fs";
import path from "node:path";
import { expect } from "vitest";
import { copyOfFixture } from "./fixture-files.ts";
import type { Installed } from "./installed-packages.ts";

/** Copies a fixture. `yichus` runs a command in the copy and checks its exit code. */
export function openYichusFixture({ run }: Installed, name: string, env: NodeJS.ProcessEnv = {}) {
  const directory = copyOfFixture(name);
  return {
    directory,
    readText: (file: string) => readFileSync(path.join(directory, file), "utf8"),
    yichus: (line: string | readonly string[], expectedStatus = 0) => {
      const args = typeof line === "string" ? line.split(" ") : line;
      const { status, stdout, stderr } = run("yichus", args, directory, env);
      expect(status, `yichus ${args.join(" ")}: ${stdout}${stderr}`).toBe(expectedStatus);
      return { stdout, stderr };
    },
  };
}

/** Like `openYichusFixture`, for an application that imports pg. */
export function openYichusApplication(
  installed: Installed,
  name: string,
  env: NodeJS.ProcessEnv = {},
) {
  const fixture = openYichusFixture(installed, name, env);
  symlinkSync(path.resolve("node_modules"), path.join(fixture.directory, "node_modules"));
  return fixture;
}
