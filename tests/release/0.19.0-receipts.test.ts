import { hash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { readTree } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { restoreProject } from "./restored-project.ts";
import { runScript } from "./support.ts";

const installed = installedPackages("receipts");

async function openProject() {
  const project = restoreProject(installed, "0.19.0");
  await runScript(
    project.inProject("."),
    "git init -q && git add -A && git -c user.name=Test -c user.email=test@example.com commit -qm Start",
  );
  return project;
}

describe("a project with placeholder digests, created by release 0.19.0", () => {
  test("notices another secret only if a public result changes, and keeps that result", async () => {
    const { inProject, receipts } = await openProject();
    writeFileSync(inProject(".env"), "PIN=1234\n");
    receipts("rerun door");
    writeFileSync(inProject(".env"), "PIN=12345\n");
    receipts("rerun door", 1);
    receipts("accept door", 1);
    expect(readFileSync(inProject("accepted/door/size.txt"), "utf8")).toBe("4\n");
  });

  test("publishes only the inputs that were declared public", async () => {
    const { inProject, receipts } = await openProject();
    receipts("accept marks", 1);
    receipts("remove marks");
    writeFileSync(inProject(".gitignore"), ".receipts/\n.env\n/link.txt\n");
    writeFileSync(inProject("pay/february.csv"), "salary\n53000\n");
    receipts("add rate -- sh rate.sh");
    receipts("add february -- wc -l pay/february.csv");
    receipts("accept rate february");
    writeFileSync(inProject("hello.sh"), "echo hello\n");
    receipts("add hello -- sh hello.sh");
    receipts("accept hello", 1);
    receipts("accept hello --publish hello.sh");
    receipts("remove pay");
    receipts("publish ../site");
    receipts("audit ../site");
    expect(Object.keys(readTree(inProject("../site/sources"))).sort()).toEqual([
      "hello.sh",
      "towns.csv",
    ]);
    const texts = [
      ...Object.values(readTree(inProject("../site"))),
      readFileSync(inProject("deploy-manifest.json"), "utf8"),
    ].join("\n");
    for (const secret of ["PIN=4821\n", "door/4821\n"]) {
      expect(texts).not.toContain(secret.trim());
      expect(texts).not.toContain(hash("sha256", secret));
    }
  });
});
