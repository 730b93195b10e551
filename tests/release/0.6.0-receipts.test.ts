import { hash } from "node:crypto";
import { globSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { fixturePath, readTree, scratchDirectory } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { restoreProject } from "./restored-project.ts";
import { getPackage, runScript, runWorkflow, serveSite } from "./support.ts";

const installed = installedPackages("receipts");
const openProject = () => restoreProject(installed, "0.6.0");
const storedPath = (name: string) => fixturePath(`0.6.0/receipts/${name}`);

describe("a site published by release 0.6.0", () => {
  test.each(["../published", "../published/receipts"])(
    "passes the audit of %s, which compares 11 figures",
    (directory) => {
      const report = JSON.parse(openProject().receipts(`audit ${directory} --format json`));
      expect(report).toMatchObject({ figures: 11, problems: [] });
    },
  );

  test("passes --rerun --allow-partial, which reruns two of its three runs", () => {
    const { receipts } = openProject();
    const report = JSON.parse(receipts("audit ../published --rerun --allow-partial --format json"));
    expect(report).toMatchObject({ runs: 3, reran: 2, problems: [] });
  });

  test("fails the audit when a figure is changed, even with the page's new digest", () => {
    const { inProject, receipts } = openProject();
    const replaceIn = (name: string, from: string, to: string) => {
      const file = inProject(`../published/${name}`);
      const before = readFileSync(file, "utf8");
      expect(before, name).toContain(from);
      writeFileSync(file, before.replaceAll(from, to));
      return [hash("sha256", before), hash("sha256", readFileSync(file))] as const;
    };
    const pageDigests = replaceIn("rides/index.html", ">1,975,307<", ">1,975,308<");
    replaceIn("receipts/execution.json", ...pageDigests);
    const { problems } = JSON.parse(receipts("audit ../published --format json", 1));
    expect(problems).toHaveLength(1);
    expect(JSON.stringify(problems)).toContain("1,975,308");
  });
});

describe("a project created by release 0.6.0", () => {
  test("reproduces its results, and accept changes no output or figure", () => {
    const { inProject, receipts } = openProject();
    receipts("rerun");
    receipts("accept");
    for (const name of ["accepted", "src"]) {
      expect(readTree(inProject(name))).toEqual(readTree(storedPath(`project/${name}`)));
    }
  });

  test("withholds a new file that matches its pattern", () => {
    const { inProject, receipts } = openProject();
    const row = "Bo Lind,4800";
    writeFileSync(inProject("private/bonus.csv"), `${row}\n`);
    receipts("add bonus -- grep -c , private/bonus.csv");
    receipts("accept");
    receipts("publish ../new-copy");
    const files = readTree(inProject("../new-copy"));
    expect(files["artifacts/bonus/stdout.txt"]).toBe("1\n");
    const secrets = [row, hash("sha256", `${row}\n`)];
    const leaks = Object.keys(files).filter((name) =>
      secrets.some((secret) => files[name]?.includes(secret)),
    );
    expect(leaks).toEqual([]);
  });

  // Astro comes from the registry, as it does for a user.
  test("passes its workflows with the current packages, and deploys the same pages and figures", async () => {
    const { inProject, receipts } = openProject();
    const project = inProject(".");
    writeFileSync(inProject("receipts-0.6.0.tgz"), (await getPackage("receipts")).bytes);
    writeFileSync(
      inProject("receipts-astro-0.6.0.tgz"),
      (await getPackage("@receipts/astro")).bytes,
    );
    await runScript(
      project,
      `npm install --package-lock-only
      git add --all; git -c user.name=Ann -c user.email=ann@example.com commit --quiet --message Upgrade`,
    );
    const served = scratchDirectory();
    writeFileSync(path.join(served, "404.html"), "Not found");
    const { origin, close } = await serveSite(served, "/rides/");
    onTestFinished(close);
    const host = { scratch: scratchDirectory(), served, url: new URL("/rides/", origin) };

    // A step that fails rejects the promise.
    await runWorkflow(project, "receipts-check.yml", host);
    await runWorkflow(project, "receipts-pages.yml", host);
    const listPages = (cwd: string) => globSync("**/index.html", { cwd }).sort();
    expect(listPages(served)).toEqual(
      [...listPages(storedPath("published")), "receipts/build-record/index.html"].sort(),
    );
    // This file belongs to the server, so the audit would report it.
    rmSync(path.join(served, "404.html"));
    expect(JSON.parse(receipts(`audit ${served} --format json`))).toMatchObject({ figures: 11 });
  });
});
