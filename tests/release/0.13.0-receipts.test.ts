import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, test } from "vitest";
import { fixturePath, readTree } from "./fixture-files.ts";
import { compileAndRun, installedPackages } from "./installed-packages.ts";
import { buildProject, forgePage, listResults } from "./project-site.ts";
import { restoreProject } from "./restored-project.ts";

const installed = installedPackages("receipts", "@receipts/astro");
const openProject = () => restoreProject(installed, "0.13.0");
const storedPath = (name: string) => fixturePath(`0.13.0/receipts/${name}`);

describe("a site published by release 0.13.0", () => {
  test("passes --rerun, which compares 13 figures and reproduces 4 runs", () => {
    const report = JSON.parse(openProject().receipts("audit ../published --rerun --format json"));
    expect(report).toMatchObject({ figures: 13, reproduced: 4, problems: [] });
  });

  test.for([
    ["value", ">12.50<", ">12.60<"],
    ["table", ">581<", ">582<"],
    ["declared separator", "&quot;;&quot;", "&quot;,&quot;"],
    ["folded code", "600<", "601<"],
  ] as const)(
    "fails the audit when a %s is changed, even with the page's new digest",
    ([, from, to]) => {
      const { inProject, receipts } = openProject();
      forgePage(inProject("../published"), "posts/shop/index.html", from, to);
      const problems: { kind: string }[] = JSON.parse(
        receipts("audit ../published --format json", 1),
      ).problems;
      expect(new Set(problems.map(({ kind }) => kind))).toEqual(new Set(["wrong figure"]));
    },
  );
});

describe("a project with converted posts, created by release 0.13.0", () => {
  test("reruns, and keeps every script, output and marker when accept runs", () => {
    const { inProject, receipts } = openProject();
    for (const command of ["status", "rerun", "accept"]) receipts(command);
    for (const name of ["accepted", "src", "folds", "rain", "shop", "tea"])
      expect(readTree(inProject(name))).toEqual(readTree(storedPath(`project/${name}`)));
    expect(readFileSync(inProject("PRICES.md"))).toEqual(
      readFileSync(storedPath("project/PRICES.md")),
    );
  });

  test("converts the old posts again without their hidden parts, but never over a post", () => {
    const { inProject, receipts } = openProject();
    receipts("convert ../old-blog/posts/tea/index.qmd", 2);
    expect(readTree(inProject("src"))).toEqual(readTree(storedPath("project/src")));
    receipts("convert ../old-blog/posts/tea/index.qmd --id cups");
    receipts("convert ../old-blog/Untitled.ipynb");
    expect(Object.values(readTree(inProject("src/posts"))).join()).not.toContain("unseen");
    receipts("accept");
    expect(readFileSync(inProject("accepted/cups/stdout.txt"), "utf8")).toContain("1098");
    expect(readFileSync(inProject("accepted/untitled/stdout.txt"), "utf8")).toContain("731");
  });

  test("gives its folds to a program that was written for the released types", () => {
    const { status, stdout, stderr } = compileAndRun(
      installed,
      openProject().inProject(".."),
      "api",
    );
    expect(status, stdout + stderr).toBe(0);
  });

  test("builds the same files, outputs, figures and folds", async () => {
    const { inProject, receipts } = openProject();
    const site = await buildProject(inProject("."), "/blog/");
    const files = readTree(site);
    // The names in _astro/ contain digests.
    const released = Object.keys(readTree(storedPath("published"))).filter(
      (name) => !name.startsWith("_astro/"),
    );
    expect(Object.keys(files)).toEqual(expect.arrayContaining(released));
    expect(readTree(path.join(site, "receipts/artifacts"))).toEqual(
      readTree(storedPath("published/receipts/artifacts")),
    );
    expect(JSON.parse(receipts("audit dist --format json"))).toMatchObject({ figures: 13 });
    for (const post of ["rain", "shop", "tea"])
      expect(listResults(site, post)).toEqual(listResults(storedPath("published"), post));
    expect(files["posts/tea/index.html"]).toMatch(
      /\{20, 40\}.*alt="A round cup".*<summary[^>]*>Sums: by year/s,
    );
  });
});

test("a blog of release 0.13.0 shows a correction with only new packages, and passes an earlier audit", async () => {
  const { inProject, receipts } = openProject();
  // The last stored auditor is that of 0.10.0, which does not know the separators of the run `shop`.
  const post = readFileSync(inProject("src/posts/shop.mdx"), "utf8").replaceAll(/.*"shop".*/g, "");
  writeFileSync(inProject("src/posts/shop.mdx"), post.replace("jars + 11", "jars + 12"));
  receipts("accept folds --correction <i>Miscounted</i>");
  const site = await buildProject(inProject("."), "/blog/");
  const noted = Object.entries(readTree(site)).filter(([, text]) => text.includes("Miscounted"));
  expect(noted.map(([name]) => name).sort()).toEqual([
    "posts/shop/index.html",
    "receipts/runs/folds/index.html",
  ]);
  expect(Object.fromEntries(noted)["posts/shop/index.html"]).toMatch(
    /<\/header><div class="receipts-corrections.*<time.*&lt;i&gt;Miscounted.*<del>653 jars<\/del> → <ins>654 jars</,
  );
  const auditor = fixturePath("0.10.0/receipts/published/receipts/audit.mjs");
  expect(execFileSync(process.execPath, [auditor, site], { encoding: "utf8" })).toMatch(/^clean/);
  const record = readFileSync(path.join(site, "receipts/build-record/index.html"), "utf8");
  expect(record).not.toContain('data-record="diff.json"');
  expect(record).toContain('id="since"');
});

test("a backup of a replaced script, made by release 0.13.0, stays out of git and of the site", () => {
  const early = openProject().inProject("../early");
  for (const args of [["rerun"], ["publish", "build"]])
    expect(installed.run("receipts", args, early)).toMatchObject({ status: 0 });
  const readAll = (name: string) => Object.values(readTree(path.join(early, name))).join();
  expect(readAll(".receipts-backups")).toContain("private remark");
  expect(readAll("build")).not.toContain("private remark");
  const visible = execFileSync("git", ["ls-files", "--cached", "--others", "--exclude-standard"], {
    cwd: early,
    encoding: "utf8",
  });
  expect(visible).not.toContain(".receipts-backups");
});
