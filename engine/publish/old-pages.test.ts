import fs from "node:fs";
import { expect, test } from "vitest";
import { runReceipts } from "../command-line.testing.ts";
import { acceptAll, added, newProject, write } from "../runs/discovery/project.testing.ts";

// biome-ignore format: one case per line
test.for([
  ["its current text", "report/index.html", "The survey has 306 rows.", "newer", 0, /^(?!.*warning)/s],
  ["its old text", "report/index.html", "The survey has 345 rows.", "older", 1, /has 306 \(docs.report.md:4\); the page says 345/],
  ["its old text in a fresh copy", "report.html", "The survey has 345 rows.", "newer", 1, /the page says 345/],
  ["a converted version", "index.html", "<img src=report.avif>", "older", 0, /report.md: warning: this output changed after/],
  ["no page for it", "index.html", "The survey has 12 rows.", "newer", 0, /^(?!.*warning)/s],
] as const)("publishing a site with a generated page and %s", async ([, name, html, age, status, message]) => {
  newProject({ "docs/index.md": "", "draft.txt": "---\nweight: 7\n---\nThe survey has 306 rows.\n" });
  await added("a", "cp draft.txt docs/report.md");
  await acceptAll();
  write(`site/${name}`, html);
  fs.utimesSync(age === "older" ? `site/${name}` : "docs/report.md", 1, 1);
  expect(await runReceipts(".", ["publish", "site"])).toMatchObject({ status, output: expect.stringMatching(message) });
});
