import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, test } from "vitest";
import { fixturePath, readTree } from "./fixture-files.ts";
import { compileAndRun, installedPackages } from "./installed-packages.ts";
import { buildProject, forgePage } from "./project-site.ts";
import { restoreProject } from "./restored-project.ts";

const installed = installedPackages("receipts", "@receipts/astro");
const openProject = () => restoreProject(installed, "0.14.0");
const storedPath = (name: string) => fixturePath(`0.14.0/receipts/${name}`);
const readJson = (file: string) => JSON.parse(readFileSync(file, "utf8"));
const edit = (file: string, from: string, to: string) =>
  writeFileSync(file, readFileSync(file, "utf8").replace(from, to));

test("a site published by release 0.14.0 passes --rerun, and fails with a forged figure", () => {
  const { inProject, receipts } = openProject();
  const report = JSON.parse(receipts("audit ../published --rerun --allow-partial --format json"));
  expect(report).toMatchObject({ figures: 11, reproduced: 2, problems: [] });
  forgePage(inProject("../published"), "posts/honey/index.html", ">446<", ">447<");
  expect(receipts("audit ../published --format json", 1)).toContain("wrong figure");
});

describe("a project with corrections and retired runs, created by release 0.14.0", () => {
  test("reruns, keeps its results and runs in accept, and fails if a retired cell changes", () => {
    const { inProject, receipts } = openProject();
    for (const command of ["status", "rerun", "accept"]) receipts(command);
    for (const name of ["accepted", "src", "honey", "swarms", "wax"])
      expect(readTree(inProject(name))).toEqual(readTree(storedPath(`project/${name}`)));
    const listRuns = (file: string) =>
      readJson(file).runs.map((run: { id: string; recorded?: object }) => [run.id, run.recorded]);
    expect(listRuns(inProject("deploy-manifest.json"))).toEqual(
      listRuns(storedPath("project/deploy-manifest.json")),
    );
    edit(inProject("src/posts/wax.mdx"), "900 + 58", "900 + 59");
    receipts("rerun", 1);
  });

  test("does not execute the {psql} code in the prose of a post that has no cells", () => {
    const { inProject, receipts } = openProject();
    const post = "---\nreceipt: syntax\n---\nSome tools write `{psql} QUERY`.\n";
    writeFileSync(inProject("src/posts/syntax.mdx"), post);
    receipts("accept");
    expect(readFileSync(inProject("deploy-manifest.json"), "utf8")).not.toContain("syntax");
  });

  test("does not take an author's run_cells.sh for a generated file", () => {
    const { inProject, receipts } = openProject();
    mkdirSync(inProject("own"));
    writeFileSync(inProject("own/run_cells.sh"), "echo 1\n");
    installed.run("receipts", ["add", "own", "--", "sh", "run_cells.sh"], inProject("own"));
    rmSync(inProject("src/posts/wax.mdx"));
    expect(receipts("remove own wax")).not.toContain("run_cells.sh");
  });

  test("keeps its two corrections beside a third", () => {
    const { inProject, receipts } = openProject();
    const read = () => readJson(inProject("accepted/honey/.corrections.json")).corrections;
    const stored = read();
    edit(inProject("honey/count.sh"), "446", "450");
    receipts("accept honey --correction Miscounted");
    expect(read()).toEqual([...stored, expect.objectContaining({ reason: "Miscounted" })]);
  });

  test("converts a fastpages notebook with its title and date, and without hidden cells", () => {
    const { inProject, receipts } = openProject();
    receipts("convert ../old-blog/2021-05-04-frost.ipynb");
    const posts = Object.entries(readTree(inProject("src/posts")));
    const [, post] = posts.find(([name]) => name.includes("frost")) ?? [];
    expect(post).toMatch(/^title: .*frost.*^date: "?2021-05-04/ims);
    expect(post).not.toContain("unseen");
  });

  test("compiles a program that was written for the released types", () => {
    const { status, stdout } = compileAndRun(installed, openProject().inProject(".."), "api");
    expect(status, stdout).toBe(0);
  });

  test("builds the same files, outputs and notes, without the values that no note shows", async () => {
    const site = await buildProject(openProject().inProject("."), "/blog/");
    const files = readTree(site);
    // The names in _astro/ contain digests.
    const released = Object.keys(readTree(storedPath("published"))).filter(
      (name) => !name.startsWith("_astro/"),
    );
    expect(Object.keys(files)).toEqual(expect.arrayContaining(released));
    expect(readTree(path.join(site, "receipts/artifacts"))).toEqual(
      readTree(storedPath("published/receipts/artifacts")),
    );
    const readPost = (name: string) => files[`posts/${name}/index.html`]?.replace(/<[^>]*>/g, "");
    expect(readPost("honey")).toMatch(
      /January 2, 2027 A shelf was missing\.431 → 446.*One hive was missing\.412 → 431.*173 → 195/,
    );
    expect(readPost("swarms")).toMatch(/June was missing\..*537.*→.*549/);
    expect(readPost("honey")).not.toMatch(/\b(?:268|7,?351)\b/);
    expect(Object.keys(files).join()).not.toContain(".corrections.json");
    expect(files["record/index.html"]).not.toContain('data-record="diff.json"');
  });
});
