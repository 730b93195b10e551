import { execFileSync } from "node:child_process";
import { chmodSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { encodeManifest, type Run } from "@receipts/formats/engine/manifest.ts";
import { vi } from "vitest";
import { nightly } from "../../tests/support/nightly.ts";
import type { AcceptSettings } from "../accept/acceptable.ts";
import { accept } from "../commands/accept.ts";
import { inRoot, manifestPath, root } from "../project.ts";
import { newProject, printed, write } from "../runs/discovery/project.testing.ts";
import { readManifest } from "../runs/manifest/manifest-file.ts";
import { emptyProvider } from "../runs/programs/provider.ts";

// A temporary project that is a git repository.

/** The environment variables of two machines. `newRepository` takes the sandbox away together with the tracer. */
export const machines = [
  ["with the tracer and the sandbox", {}],
  ...nightly(["without the tracer and the sandbox", { RECEIPTS_TRACE: "0" }]),
] as const;

/** Creates a project with these files committed, and makes it the current one until the test ends. */
export function newRepository(
  files: Readonly<Record<string, string>>,
  variables: Readonly<Record<string, string>> = {},
): void {
  newProject({ ...files, ".gitignore": `.receipts/\n${files[".gitignore"] ?? ""}` });
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
  if (variables["RECEIPTS_TRACE"] === "0") {
    write("../bin/bwrap", "#!/bin/sh\nexit 1\n");
    chmodSync(inRoot("../bin/bwrap"), 0o755);
    vi.stubEnv("PATH", `${inRoot("../bin")}:${process.env["PATH"]}`);
  }
  git("init", "--quiet");
  commit();
}

export function git(...args: readonly string[]): string {
  const identity = ["-c", "user.name=Test", "-c", "user.email=test@example.invalid"];
  return execFileSync("git", [...identity, "-c", "maintenance.auto=false", ...args], {
    cwd: root,
    encoding: "utf8",
    stdio: "pipe",
  });
}

export function commit(): void {
  git("add", "--all");
  git("commit", "--quiet", "--allow-empty", "--message", "Change");
}

/** Accepts every run, and returns what the command prints. Throws if it fails. */
export async function acceptWith(settings: Partial<AcceptSettings> = {}): Promise<string> {
  const all = { publish: [], withhold: [], ...settings };
  const options = { provider: emptyProvider, previewOnly: false, settings: all };
  const { result, output } = await printed(() => accept([], options));
  if (result !== 0) throw new Error(output);
  return output;
}

export async function editRuns(edit: (run: Run) => Run): Promise<void> {
  const { manifest } = await readManifest();
  write(manifestPath, encodeManifest({ ...manifest, runs: manifest.runs.map(edit) }));
}

/** Turns the runs into those that a release with version 3 of the manifest would have added. */
export async function downgradeRuns(): Promise<void> {
  await editRuns(
    ({
      trackedOutputs: _tracked,
      ignoredOutputs: _ignored,
      outputRule: _rule,
      unread: _unread,
      ...run
    }) => ({
      ...run,
      materials: run.materials.map(({ publish: _, ...input }) => input),
    }),
  );
  write(
    manifestPath,
    encodeManifest({ ...(await readManifest()).manifest, schema: "receipts.manifest/3" }),
  );
}

/** Returns the text of all files below a directory. */
export function readAllBelow(directory: string): string {
  return readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => readFileSync(path.join(entry.parentPath, entry.name), "utf8"))
    .join("\n");
}

/** Gives a run the glob `**`, without the `inputRule` that `add` writes beside it. */
export function assumeEveryFile(id: string): Promise<void> {
  return editRuns((run) => {
    const { inputRule: _, ...earlier } = run;
    return run.id === id ? { ...earlier, globs: ["**"] } : run;
  });
}
