import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, test } from "vitest";
import { readTree } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { testProjectPages } from "./project-pages.conformance.ts";
import { buildProject } from "./project-site.ts";
import { restoreProject } from "./restored-project.ts";
import { storedSites } from "./stored-sites.ts";
import { runScript } from "./support.ts";

const installed = installedPackages("receipts");

// project-pages.test.ts builds the oldest and the newest.
testProjectPages(storedSites.slice(1, -1));

test("a project of release 0.8.0 shows its own text for the message digestsInManifest on the page of a run with many inputs", async () => {
  const { inProject, receipts } = restoreProject(installed, "0.8.0");
  const config = readFileSync(inProject("astro.config.mjs"), "utf8");
  const option = 'messages: { en: { digestsInManifest: "See the list." } },';
  writeFileSync(inProject("astro.config.mjs"), config.replace("receipts({", `$& ${option}`));
  await runScript(
    inProject("."),
    "mkdir days; for day in {1..201}; do echo $day >days/$day.txt; done; git add days",
  );
  receipts("add days --reads days/*.txt -- echo done");
  receipts("accept");
  await buildProject(inProject("."), "/");
  expect(readFileSync(inProject("dist/receipts/runs/days/index.html"), "utf8")).toContain(
    ">See the list.<",
  );
});

test("a blog of release 0.13.0 shows a correction with only new packages", async () => {
  const { inProject, receipts } = restoreProject(installed, "0.13.0");
  const post = readFileSync(inProject("src/posts/shop.mdx"), "utf8");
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
  expect(receipts("audit dist")).toMatch(/^clean/);
  const record = readFileSync(path.join(site, "receipts/build-record/index.html"), "utf8");
  expect(record).not.toContain('data-record="diff.json"');
  expect(record).toContain('id="since"');
});
