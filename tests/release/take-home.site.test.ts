import { appendFileSync, readFileSync } from "node:fs";
import path from "node:path";
import { expect, test } from "vitest";
import { fixturePath, scratchDirectory } from "./fixture-files.ts";
import { runNode, unpackPackage } from "./installed-packages.ts";
import { readSiteFile } from "./support.ts";

/**
 * Unpacks a take-home archive, which is a package for rerunning one run without the repository. As npx would, it
 * places the currently published yichus package beside the archive.
 */
function install(archive: Uint8Array) {
  const scratch = scratchDirectory();
  const modules = path.join(scratch, "node_modules");
  const [archiveDirectory, programDirectory] = [
    path.join(modules, "rerun"),
    path.join(modules, "yichus"),
  ];
  unpackPackage(archive, archiveDirectory);
  unpackPackage(readSiteFile("programs/yichus.tgz"), programDirectory);
  // A rerun that differs leaves its output in the temporary directory.
  return {
    home: archiveDirectory,
    program: programDirectory,
    rerun: () => runNode(["rerun.mjs"], archiveDirectory, { TMPDIR: scratch }),
  };
}

test("a rerun archive prints the digest of its original program only when a different build of the program runs it", () => {
  const {
    home: archiveDirectory,
    program: programDirectory,
    rerun,
  } = install(readSiteFile("archives/admission/escrow.tgz"));
  const { sha256 } = JSON.parse(readFileSync(path.join(archiveDirectory, "program.json"), "utf8"));
  expect(sha256).toMatch(/^[0-9a-f]{64}$/);
  expect(rerun()).toMatchObject({ status: 0, stdout: expect.not.stringContaining(sha256) });

  const main = path.join(programDirectory, "bin", "yichus.mjs");
  appendFileSync(main, "\n// A newer build with the same output.\n");
  expect(rerun()).toMatchObject({ status: 0, stdout: expect.stringContaining(sha256) });

  appendFileSync(main, 'console.log("A newer build with another output.");\n');
  expect(rerun()).toMatchObject({ status: 1, stdout: expect.stringContaining(sha256) });
});

// An archive from release 0.2.0 has its own rerun script and no program.json, so it cannot detect another build. It
// reports reworded output as a difference. The patterns below match that script's messages, which never change.
test("a rerun archive from release 0.2.0 runs the current program and gets the same verdicts", () => {
  const { home: archiveDirectory, rerun } = install(
    readFileSync(fixturePath("0.2.0/take-home-escrow.tgz")),
  );
  const { status, stdout, stderr } = rerun();
  expect(stderr).toBe("");
  expect(stdout).not.toMatch(/^differs +exit status/m);
  if (status === 0) return expect(stdout).toMatch(/^same bytes {2}admission\.json$/m);

  expect(status).toBe(1);
  const [, output = ""] = /^What came out is in (.+); what was/m.exec(stdout) ?? [];
  expect(readVerdicts(output)).toEqual(readVerdicts(path.join(archiveDirectory, "expected")));
});

function readVerdicts(directory: string): readonly string[] {
  const { operations } = JSON.parse(readFileSync(path.join(directory, "admission.json"), "utf8"));
  return operations.map(({ id, verdict }: Record<string, string>) => `${id} ${verdict}`);
}
