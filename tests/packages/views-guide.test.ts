import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { getPackageFileName } from "@receipts/formats/site/downloads.ts";
import { parseHTML } from "linkedom";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { serveSite } from "../site/support/static-server.ts";
import { listCommandBlocks } from "../support/page-commands.ts";
import { followGuide } from "./follow-guide.ts";
import { getPackage } from "./packed.ts";
import { runScript, userEnvironment } from "./pages-runner.ts";
import { readBlocks, writePost } from "./starter-site.ts";

// Follows docs/receipts/admission-and-ledger.md with the packed packages.

const scratch = mkdtempSync(path.join(tmpdir(), "views-guide-"));
const site = path.join(scratch, "site");
const postFile = path.join(site, "dist/posts/theatre/index.html");

beforeAll(async () => {
  mkdirSync(site);
  for (const name of ["receipts", "@receipts/astro", "yichus", "evenly"] as const)
    writeFileSync(path.join(site, getPackageFileName(name)), (await getPackage(name)).bytes);
  followGuide(readBlocks("receipts/admission-and-ledger"), {
    directory: site,
    environment: userEnvironment,
  });
});
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

test("the post shows the verdicts and the ledger, without an id", () => {
  const html =
    parseHTML(readFileSync(postFile, "utf8")).document.querySelector("article")?.innerHTML ?? "";
  const text = html.replaceAll(/\s*(?:<[^>]*>\s*)+/g, " ");
  for (const part of ["o3 Saturday 2 deferred", "Ann 158.1", "Posters", "No findings"])
    expect(text).toContain(part);
  expect(text).not.toMatch(/[\da-f]{8}-[\da-f]{4}-/);
});

test("only the page with views loads their styles", async () => {
  const script =
    'cd dist; for page in posts/*/index.html; do cat $page $(grep -o "_astro/[^\\"]*\\.css" $page) | grep -q band-picture && echo $page; done; true';
  expect((await runScript(site, script)).trim()).toBe("posts/theatre/index.html");
});

test("the audit compares a balance with the book", async () => {
  const original = readFileSync(postFile, "utf8");
  onTestFinished(() => writeFileSync(postFile, original));
  writeFileSync(postFile, original.replace(/>158\.1\d</, ">958.10<"));
  expect(await runScript(site, "npx --no -- receipts audit dist || true")).toMatch(
    /958\.10.*book\.json|book\.json.*958\.10/,
  );
});

test("a reviewer repeats the admission with the commands on its page", async () => {
  const { origin, close } = await serveSite(path.join(site, "dist"), "/");
  onTestFinished(close);
  const page = readFileSync(path.join(site, "dist/receipts/runs/tickets/index.html"), "utf8");
  const reviewer = mkdtempSync(path.join(scratch, "reviewer-"));
  await runScript(reviewer, listCommandBlocks(page).join("\n"), { SITE: origin });
  expect(readFileSync(path.join(reviewer, "admission.json"), "utf8")).toBe(
    readFileSync(path.join(site, "accepted/tickets/admission.json"), "utf8"),
  );
});

test("a reviewer's audit repeats every run after the commands that it prints", async () => {
  const reviewer = mkdtempSync(path.join(scratch, "auditor-"));
  const audit = `"${site}/node_modules/.bin/receipts" audit "${site}/dist" --rerun`;
  // npm puts this repository's own yichus and evenly on PATH.
  const PATH = userEnvironment.PATH.split(":")
    .filter((it) => !it.endsWith("/.bin"))
    .join(":");
  const report = await runScript(reviewer, `${audit} || true`, { PATH });
  const commands = Array.from(report.matchAll(/Run `(.*?)`/g), ([, command]) => command);
  expect(commands, report).toHaveLength(2);
  const repeated = await runScript(reviewer, [...commands, audit].join("\n"), { PATH });
  expect(repeated).toMatch(/reruns +passed/);
});

test("a view of a run without its document fails the build with the post's line", async () => {
  const body =
    'import { Verdicts } from "@receipts/astro/yichus";\n\n<Verdicts run="costs/ledger" />';
  writePost(site, "wrong.mdx", "date: 2026-01-01", body);
  expect(await runScript(site, "npm run build -- --outDir failed 2>&1 || true")).toContain(
    'src/posts/wrong.mdx:8: <Verdicts run="costs/ledger">: the run "costs/ledger" publishes no yichus.admission document',
  );
});
