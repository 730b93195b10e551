import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { afterAll, expect, test } from "vitest";

// The real apt would change this machine. Like it, this one installs nothing when it does not know one name.
const apt = `#!/bin/sh
case "$*" in
  update*) echo lists >> done ;;
  *unknown*) exit 100 ;;
  *) shift 4; echo "$*" >> done ;;
esac`;

const folder = mkdtempSync(path.join(os.tmpdir(), "receipts-apt-"));
afterAll(() => rmSync(folder, { recursive: true }));
writeFileSync(path.join(folder, "apt-get"), apt, { mode: 0o755 });
writeFileSync(path.join(folder, "sudo"), '#!/bin/sh\nshift; exec "$@"', { mode: 0o755 });

/** Makes these calls of `installPackages` in one process. Returns what apt did, and the complaints. */
function install(calls: readonly (readonly (readonly string[])[])[], searchPath = folder) {
  writeFileSync(path.join(folder, "done"), "");
  const script = `import { installPackages } from "${new URL("debian-packages.ts", import.meta.url)}";
    for (const groups of ${JSON.stringify(calls)}) await installPackages(groups);`;
  const { status, stderr } = spawnSync(process.execPath, ["--eval", script], {
    cwd: folder,
    encoding: "utf8",
    env: { ...process.env, PATH: searchPath },
  });
  expect(status).toBe(0);
  return { done: readFileSync(path.join(folder, "done"), "utf8"), stderr };
}

test("all groups are installed in one step, and the lists are fetched once", () => {
  expect(install([[["a", "b"], ["c"]], [], [["d"]]])).toEqual({
    done: "lists\na b c\nd\n",
    stderr: "",
  });
});

test("an unknown package costs only its own group", () => {
  expect(install([[["a"], ["unknown", "b"], ["c"]]])).toEqual({
    done: "lists\na\nc\n",
    stderr: expect.stringContaining("unknown b failed"),
  });
});

test("a machine without apt is told, and the caller goes on", () => {
  expect(install([[["a"]]], path.join(folder, "none")).stderr).toContain(
    "apt-get update -qq failed",
  );
});
