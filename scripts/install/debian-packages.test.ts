import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { afterAll, expect, test } from "vitest";

// A fake apt, because the real one would change this machine. Like apt, it installs nothing if any name is unknown.
const apt = `#!/bin/sh
case "$*" in
  update*) echo lists >> done ;;
  *unknown*) exit 100 ;;
  *) shift 4; echo "$*" >> done ;;
esac`;

const directory = mkdtempSync(path.join(os.tmpdir(), "receipts-apt-"));
afterAll(() => rmSync(directory, { recursive: true }));
writeFileSync(path.join(directory, "apt-get"), apt, { mode: 0o755 });
writeFileSync(path.join(directory, "sudo"), '#!/bin/sh\nshift; exec "$@"', { mode: 0o755 });

/**
 * Calls `installPackages` once for each entry of `calls`, all in one child process. Returns the fake apt's log and
 * stderr.
 */
function install(calls: readonly (readonly (readonly string[])[])[], searchPath = directory) {
  writeFileSync(path.join(directory, "done"), "");
  const script = `import { installPackages } from "${new URL("debian-packages.ts", import.meta.url)}";
    for (const groups of ${JSON.stringify(calls)}) await installPackages(groups);`;
  const { status, stderr } = spawnSync(process.execPath, ["--eval", script], {
    cwd: directory,
    encoding: "utf8",
    env: { ...process.env, PATH: searchPath },
  });
  expect(status).toBe(0);
  return { aptLog: readFileSync(path.join(directory, "done"), "utf8"), stderr };
}

test("installPackages installs all groups in one command and updates the package lists once", () => {
  expect(install([[["a", "b"], ["c"]], [], [["d"]]])).toEqual({
    aptLog: "lists\na b c\nd\n",
    stderr: "",
  });
});

test("an unknown apt package prevents the installation of its own group only", () => {
  expect(install([[["a"], ["unknown", "b"], ["c"]]])).toEqual({
    aptLog: "lists\na\nc\n",
    stderr: expect.stringContaining("unknown b failed"),
  });
});

test("installPackages prints an error and does not throw on a machine without apt", () => {
  expect(install([[["a"]]], path.join(directory, "none")).stderr).toContain(
    "apt-get update -qq failed",
  );
});
