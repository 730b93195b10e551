import { readFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, test } from "vitest";
import { installedPackages } from "./installed-packages.ts";
import { buildProject, forgePage } from "./project-site.ts";
import { restoreProject } from "./restored-project.ts";

const installed = installedPackages("receipts");
const post = "posts/lake/index.html";
const openBlog = () => restoreProject(installed, "0.19.0", "project", "blog");

describe("the blog of release 0.19.0", () => {
  test("has a published copy that passes the audit", () => {
    const report = JSON.parse(openBlog().receipts("audit ../published --format json"));
    expect(report).toMatchObject({ figures: 40, problems: [] });
  });

  test.for([
    ["balance", ">35.25<", ">35.26<"],
    ["scaled amount", ">25.50<", ">25.60<"],
    ["count of interleavings", ">12<", ">11<"],
  ] as const)("fails the audit when a %s is changed", ([, from, to]) => {
    const { inProject, receipts } = openBlog();
    forgePage(inProject("../published"), post, from, to);
    expect(receipts("audit ../published --format json", 1)).toContain("wrong figure");
  });

  test("builds the same post with the current packages", async () => {
    const { inProject, receipts } = openBlog();
    const site = await buildProject(inProject("."), "/blog/", "npx --no -- receipts accept");
    receipts("audit dist");
    const page = readFileSync(path.join(site, post), "utf8");
    expect(page).toMatch(/<textarea[^>]*>\s*id,card,price/);
    expect(page.replace(/<[^>]*>/g, "")).toMatch(
      /has 25\.50 left.*s3.*deferred.*12 of the 14.*Try to overbook the boat\..*gets 35\.25 euros, and Bea has -35\.25/s,
    );
  });
});
