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

const lines = Array.from({ length: 5000 }, (_, at) => `Shop ${at + 1} sold ${at + 10_001} items.`);
const report = lines.join("\n");

// biome-ignore format: one case per line
test.for([
  ["no old number", report, 0, /^(?!.*warning)/s],
  ["an old number in its last line", report.replace("15000", "99999"), 1, /has 15000 \(docs.report.md:5000\); the page says 99999/],
  ["an old number in every line", report.replaceAll("sold 1", "sold 2"), 1, /has 10001 \(docs.report.md:1\); the page says 20001\nBuild/],
] as const)("publishing a site with a long generated page that has %s", async ([, html, status, message]) => {
  newProject({ "docs/index.md": "", "draft.txt": report });
  await added("a", "cp draft.txt docs/report.md");
  await acceptAll();
  write("site/report.html", html);
  fs.utimesSync("docs/report.md", 1, 1);
  expect(await runReceipts(".", ["publish", "site"])).toMatchObject({ status, output: expect.stringMatching(message) });
});

// biome-ignore format: one case per line
test.for([
  ["its own page", "index.html", 1, /index.html: a stdout.txt .0 has 1615 \(README.md:1\); the page says 1610/],
  ["another page of an older site", "news-2025.html", 1, /news-2025.html: a .* the page says 1610/],
  ["another page of a newer site", "news-2025.html", 0, /news-2025.html: warning: .* the page says 1610/],
] as const)("publishing a site that has a source's sentence with an old figure on %s", async ([, name, status, message]) => {
  newProject({ "README.md": "We have sold <!-- receipts a stdout.txt /0 --><!-- /receipts --> units in all regions.\n" });
  await added("a", "echo 1615");
  await acceptAll();
  write(`site/${name}`, "<p>We have sold 1610 units in all regions.");
  fs.utimesSync(status === 1 ? `site/${name}` : "README.md", 1, 1);
  expect(await runReceipts(".", ["publish", "site"])).toMatchObject({ status, output: expect.stringMatching(message) });
});

test("a site that is older than a replaced picture is refused until it is built again", async () => {
  newProject({ "sold.txt": "417" });
  await added("chart", 'echo "<svg>$(cat sold.txt)</svg>" >chart.svg');
  await acceptAll();
  const build = () => write("site/index.html", "<img src=chart.avif>");
  build();
  write("sold.txt", "527");
  await acceptAll();
  const { status, output } = await runReceipts(".", ["publish", "site"]);
  expect([status, fs.readdirSync("site")]).toEqual([1, ["index.html"]]);
  expect(output).toContain("index.html: the site was built before chart.svg changed");
  build();
  fs.utimesSync("site/index.html", 1, 1);
  expect(await runReceipts(".", ["publish", "site"])).toMatchObject({ status: 0 });
});
