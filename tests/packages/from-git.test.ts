import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { onTestFinished, test } from "vitest";
import { copyRepository } from "../support/repository-copy.ts";
import { checkInstall } from "./git-install.ts";

// To install from git, npm clones the repository, installs its packages, runs `prepare` and packs the result. This
// test starts at `prepare`, and `from-git.nightly.test.ts` gives npm the URL.

test("the package that prepare builds for an install from git has three working programs", () => {
  const copy = copyRepository("checkout");
  onTestFinished(copy.remove);
  const scratch = realpathSync(mkdtempSync(path.join(tmpdir(), "receipts-from-git-")));
  onTestFinished(() => rmSync(scratch, { recursive: true, force: true }));
  const { scripts, ...manifest } = JSON.parse(readFileSync("package.json", "utf8"));
  const env = { ...process.env, npm_package_resolved: "git+https://git.example/receipts" };
  execFileSync("sh", ["-c", scripts.prepare], { cwd: copy.directory, env });

  // Without its scripts, the package is not prepared again.
  const prepared = path.join(scratch, "prepared");
  for (const name of manifest.files)
    cpSync(path.join(copy.directory, name), path.join(prepared, name), { recursive: true });
  writeFileSync(path.join(prepared, "package.json"), JSON.stringify(manifest));
  checkInstall(path.join(scratch, "empty"), "--install-links", prepared);
});
