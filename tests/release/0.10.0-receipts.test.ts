import { appendFileSync, symlinkSync } from "node:fs";
import path from "node:path";
import { describe, expect, test } from "vitest";
import { fixturePath, readTree } from "./fixture-files.ts";
import { installedPackages, runNode } from "./installed-packages.ts";
import { restoreProject } from "./restored-project.ts";

const installed = installedPackages("receipts");
const openProject = () => restoreProject(installed, "0.10.0");
const storedPath = (name: string) => fixturePath(`0.10.0/receipts/${name}`);

describe("a project created by release 0.10.0", () => {
  test("gets its stored outputs from restoreOutputs, and a failed run from refreshPreview", () => {
    const { inProject } = openProject();
    symlinkSync(path.dirname(installed.directoryOf("receipts")), inProject("../node_modules"));
    const evaluate = (code: string) => {
      const program = `import { refreshPreview, restoreOutputs } from "receipts"; ${code}`;
      const { status, stdout, stderr } = runNode(
        ["--input-type=module", "--eval", program],
        inProject("."),
      );
      expect(status, stderr).toBe(0);
      return stdout;
    };
    evaluate("await restoreOutputs()");
    expect(readTree(inProject(".receipts/artifacts"))).toMatchObject(
      readTree(storedPath("published/receipts/artifacts")),
    );

    appendFileSync(inProject("trees/count.mjs"), "process.exit(1);\n");
    const preview = evaluate(`const preview = await refreshPreview({ allowUnavailable: true });
      console.log(JSON.stringify({ ...preview, outdated: [...preview.outdated.keys()] }));`);
    expect(JSON.parse(preview)).toMatchObject({
      error: expect.any(String),
      hasFailed: true,
      outdated: ["trees"],
      inputs: expect.arrayContaining([expect.stringMatching(/trees\/count\.mjs$/)]),
    });
  });
});
