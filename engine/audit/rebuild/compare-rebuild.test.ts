import fs from "node:fs";
import { expect, test } from "vitest";
import { sha256 } from "../../bytes.ts";
import { runReceipts } from "../../command-line.testing.ts";
import { publishInto } from "../../index.ts";
import { inRoot } from "../../project.ts";
import { write } from "../../runs/discovery/project.testing.ts";
import { type BuildRecord, listUnavailable } from "./build-record.ts";

import { compare, editRecord, publishBoth, rerun, serve } from "./compare-rebuild.testing.ts";

// compare-rebuild.e2e.test.ts and links.test.ts have the full case tables.

test("a site with its copy in a subdirectory passes as a directory and at a URL", async () => {
  await publishBoth({}, { path: "receipts" });
  for (const location of [inRoot("live"), await serve()])
    expect(await compare(location)).toMatchObject({ status: 0, found: [] });
});

test("a changed, a missing and an extra file fail, although their digests agree", async () => {
  await publishBoth({
    "chart.png": "\u0000eight",
    "post/index.html": undefined,
    "news.html": "<p>Eight",
  });
  for (const location of [inRoot("live"), await serve()]) {
    const { status, found } = await compare(location);
    expect([status, found.sort()]).toEqual([
      1,
      ["changed chart.png", "extra news.html", "missing post/index.html"],
    ]);
  }
});

test("Finder's unlisted files fail neither the audit nor the comparison, and a listed one is extra", async () => {
  await publishBoth({ "post/.DS_Store": "listed" });
  for (const name of [
    "live/.DS_Store",
    "live/artifacts/.DS_Store",
    "rebuilt/artifacts/a/.DS_Store",
  ])
    write(name, "unlisted");
  expect((await compare()).found).toEqual(["extra post/.DS_Store"]);
});

test("a host with intact files fails if it answers otherwise at a page's address or a linked URL", async () => {
  await publishBoth({}, {}, { "s.css": '@import "b.css";' });
  for (const [url, answer, status, found] of [
    ["/post/", "<p>Eight", 1, "changed post/index.html"],
    ["/post/", 404, 2, "could not check post/index.html"],
    ["/draft/", "<p>Eight", 1, "extra draft/"],
    ["/b.css", "Eight", 1, "extra b.css"],
  ] as const)
    expect(await compare(await serve({ [url]: answer }))).toMatchObject({ status, found: [found] });
});

test("a retained asset passes only if the rebuild neither has it nor refers to it", async () => {
  await publishBoth({
    "_astro/page.0.js": "draw(8)",
    "_astro/page.1.js": "draw(8)",
    "_astro/gone.1.js": "draw(8)",
  });
  editRecord("live", ({ files }) => {
    for (const file of files) file.keptFrom = "2026-01-01T00:00:00.000Z";
  });
  expect((await compare()).found.sort()).toEqual([
    "changed _astro/page.1.js",
    "extra _astro/gone.1.js",
  ]);
});

test("a changed page of another commit fails with a hint to check out that commit", async () => {
  await publishBoth({ "post/index.html": "<h1>Eight</h1>" });
  for (const [directory, digit] of Object.entries({ rebuilt: "a", live: "b" }))
    editRecord(directory, (record) =>
      Object.assign(record, { commit: { sha: digit.repeat(40), clean: true } }),
    );
  expect(await compare()).toMatchObject({
    status: 1,
    text: expect.stringContaining(`git checkout ${"b".repeat(40)}`),
  });
});

test("a rebuild that lacks a run gives an incomplete audit", async () => {
  await publishBoth();
  editRecord("rebuilt", (record) =>
    Object.assign(record, { runs: [], notRun: [{ id: "a/b", reason: "no sh" }] }),
  );
  expect(await compare()).toMatchObject({
    status: 2,
    text: expect.stringMatching(/build did not run a\/b/),
  });
});

test("a changed page that the copy does not list fails at a URL", async () => {
  await publishBoth({ "post/index.html": undefined });
  write("live/post/index.html", "<h1>Eight</h1>");
  expect(await compare(await serve())).toMatchObject({
    status: 1,
    found: ["changed post/index.html"],
  });
});

test("a copy cannot exempt a script by saying that the host does not serve it", async () => {
  await publishBoth();
  editRecord("live", (record) => Object.assign(record, { unserved: ["_astro/page.1.js"] }));
  fs.rmSync(inRoot("live/_astro/page.1.js"));
  expect(await compare(await serve())).toMatchObject({
    status: 1,
    found: ["missing _astro/page.1.js"],
  });
});

test("a copy that moves its manifest to another directory fails", async () => {
  await publishBoth();
  fs.rmSync(inRoot("live"), { recursive: true });
  await publishInto("live", rerun, { startedOn: new Date(), path: "proof" });
  expect(await compare()).toMatchObject({ status: 1, found: ["changed receipts-site.json"] });
});

test.for([
  ["rebuilt", 0, "clean: the site matches your rebuild"],
  ["live", 2, "is a copy of that build"],
  ["accepted", 2, "accepted has no deploy-manifest.json"],
] as const)("receipts audit --against %s exits with %i", async ([directory, code, message]) => {
  await publishBoth();
  expect(await runReceipts(".", ["audit", "live", "--against", directory])).toMatchObject({
    status: code,
    output: expect.stringContaining(message),
  });
});

test("a harmless first difference does not hide the others, and the rest are counted", async () => {
  const page = (time: string, script: string, value: number) =>
    `<p>Built at ${time} by the generator.</p>${script}${`<p>The value is <b id="v${value}">here</b>.`.repeat(12)}`;
  await publishBoth(
    { "a.html": page("10:31:07", "<script>steal()</script>", 8) },
    {},
    { "a.html": page("09:12:44", "", 5) },
  );
  const { text } = await compare();
  expect(text).toMatch(/10:31:07.*steal\(\).*v8.*; and 4 more\./);
  expect(text).toMatch(/rebuild +failed +1 file different, \d+ files identical/);
  expect(text).toContain("TZ=UTC");
});

test("only the rebuild can declare a further record", async () => {
  const records = ["evidence/accessibility.json"];
  await publishBoth({ "evidence/accessibility.json": "[8]" });
  editRecord("live", (record) => Object.assign(record, { records }));
  expect((await compare()).status).toBe(1);
  editRecord("rebuilt", (record) => Object.assign(record, { records }));
  expect(await compare()).toMatchObject({
    status: 0,
    text: expect.stringMatching(/records.*accessibility/),
  });
});

test("the reviewer can allow a link to another project, but not a changed page", async () => {
  await publishBoth();
  const host = await serve({ "/draft/": "<p>Another project" });
  expect((await compare(host)).text).toMatch(
    /index\.html links to draft\/.*--allow-link "draft\/"/,
  );
  expect(await compare(host, ["draft/"])).toMatchObject({
    status: 0,
    text: expect.stringContaining("--allow-link: draft/"),
  });
  expect(await compare(await serve({ "/post/": "<p>Eight" }), ["post/"])).toMatchObject({
    status: 1,
    text: expect.stringContaining("had no effect"),
  });
});

test("an extra file is one problem, although it is unlisted and linked", async () => {
  await publishBoth({ "draft/index.html": "<p>Eight" });
  expect((await compare(await serve())).text).toMatch(/^failed: 1 problem found/);
  write("live/news.html", "<p>Eight");
  expect((await compare()).text).toMatch(/^failed: 2 problems found/);
});

test("a clean report names the reviewer's commit, and another that the copy claims", async () => {
  await publishBoth();
  editRecord("rebuilt", (record) => Object.assign(record, { commit: { sha: "aaa" } }));
  editRecord("live", (record) => Object.assign(record, { commit: { sha: "bbb" } }));
  expect((await compare()).text).toMatch(
    /rebuild +passed .*commit aaa; the copy claims commit bbb/,
  );
});

test("a reviewer who lacks a withheld input is not told to install it", () => {
  const record = { notRun: ["a/b"] } as unknown as BuildRecord;
  const rebuild = { record, recordedRuns: new Set<string>(), withheldRuns: new Set(["a/b"]) };
  expect(listUnavailable({ ...record, notRun: [] }, rebuild)).toEqual([
    expect.stringContaining("whose inputs are withheld"),
  ]);
});

test("a tool's archive that the rebuild lacks is reported with the way to install it", async () => {
  await publishBoth({});
  write("live/tools/receipts.tgz", "");
  const digest = { sha256: sha256(Buffer.of()) };
  editRecord("live", ({ files }) => files.push({ name: "tools/receipts.tgz", digest, bytes: 0 }));
  const { output } = await runReceipts(inRoot("."), ["audit", "live", "--against", "rebuilt"]);
  expect(output).toContain("only if the project installed the tool from it");
});
