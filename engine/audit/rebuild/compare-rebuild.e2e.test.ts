import { execFile } from "node:child_process";
import fs from "node:fs";
import { promisify } from "node:util";
import { describe, expect, test } from "vitest";
import { runReceipts } from "../../command-line.testing.ts";
import { git } from "../../git/repository.testing.ts";
import { inRoot } from "../../project.ts";
import { read, shareProject, write } from "../../runs/discovery/project.testing.ts";

import {
  compare,
  editRecord,
  expectFinding,
  publishBoth,
  serve,
  sources,
  tamperings,
} from "./compare-rebuild.testing.ts";

const publishShared = shareProject(publishBoth);

describe.for([{}, { path: "receipts" }])("a site published with %j", (options) => {
  test("passes as a directory and at a URL, and the report names the records", async () => {
    await publishBoth({}, options);
    for (const location of [inRoot("live"), await serve()]) {
      const { status, text } = await compare(location);
      expect(text).toMatch(
        /^clean: the site matches your rebuild\n {2}files +passed .*\n {2}reruns +passed +1 of 1 run reproduced by your rebuild\n {2}rebuild +passed /,
      );
      expect(text).toMatch(/records.*execution\.json.*ro-crate-metadata\.json/);
      expect(text).not.toMatch(/accessibility|attestations\//);
      expect(status).toBe(0);
    }
  });

  test("passes after --save from a host that does not serve _headers", async () => {
    await publishBoth({}, options, { "404.html": "" });
    const program = inRoot("live", options.path ?? "", "audit.mjs");
    const host = await serve({ "/404.html": "" });
    await promisify(execFile)(process.execPath, [program, host, "--save", inRoot("saved")]);
    expect(await compare(inRoot("saved"))).toMatchObject({
      status: 0,
      text: expect.stringContaining("_headers"),
    });
    fs.appendFileSync(inRoot("saved/receipts-download.txt"), "Eight");
    expect((await compare(inRoot("saved"))).found).toEqual([
      "missing _headers",
      "extra receipts-download.txt",
    ]);
  });
});

test.for(tamperings)(
  'a site fails with the finding "%s" for %s, although its digests agree',
  (row) => expectFinding(row, {}),
);

test("a site with its copy in a subdirectory fails with each of those findings", async () => {
  // The page can be either changed or missing.
  const rows = tamperings.filter(([kind]) => kind !== "missing");
  const changes = Object.fromEntries(rows.map(([, name, text]) => [name, text]));
  await publishBoth(
    { ...changes, "gone.html": undefined },
    { path: "receipts" },
    { "gone.html": "<p>Five" },
  );
  const findings = [...rows, ["missing", "gone.html"] as const];
  const { status, found } = await compare();
  expect([status, found.sort()]).toEqual([
    1,
    findings.map(([kind, name]) => `${kind} ${name}`).sort(),
  ]);
  const served = await compare(await serve());
  expect(served.status).toBe(1);
  for (const [, name] of findings) expect(served.found.join()).toContain(name);
});

test.for([
  [
    "Five",
    "Eight",
    'published "<h1>Eight of these eight</h1><p class=\\"", rebuilt "<h1>Five of these',
  ],
  ["12", "13", 'The fee is 13 cents.</p>", rebuilt "'],
  ['class="a"', "hidden", "<p hidden>"],
] as const)(
  "the report shows the text of a page in which %s became %s",
  async ([from, to, shown]) => {
    await publishBoth({ "post/index.html": sources["post/index.html"]?.replace(from, to) });
    const { text } = await compare();
    expect(text).toMatch(
      /^failed: 1 problem found; 1 file differs from your rebuild\n {2}files +passed .*\n.*\n {2}rebuild +failed/,
    );
    expect(text).toContain(shown);
  },
);

test.for([
  ["_astro/page.0.js", []],
  ["_astro/page.1.js", ["changed _astro/page.1.js"]],
  ["_astro/gone.1.js", ["extra _astro/gone.1.js"]],
  ["_astro/page.0.html", ["extra _astro/page.0.html"]],
  ["_astro/page.0.svg", ["extra _astro/page.0.svg"]],
  ["_astro/page", ["extra _astro/page"]],
  ["worker.js", ["extra worker.js"]],
] as const)("calling %s a retained asset gives %j", async ([name, found]) => {
  await publishBoth({ [name]: "draw(8)" });
  editRecord("live", ({ files }) => {
    for (const file of files) file.keptFrom = "2026-01-01T00:00:00.000Z";
  });
  expect(await compare()).toMatchObject({ found, text: expect.stringContaining(name) });
});

test.for([
  [{ "/post/": "<p>Eight" }, 1, "changed post/index.html"],
  [
    { "/post/": "<p>Eight", "/receipts-audit-no-such-page": "<p>Eight" },
    1,
    "changed post/index.html",
  ],
  [{ "/post/": "/other", "/other": "<p>Eight" }, 2, "could not check post/index.html"],
  [{ "/post/": 404 }, 2, "could not check post/index.html"],
  [{ "/": 403 }, 2, "could not check index.html"],
  [{ "/draft/": "<p>Eight" }, 1, "extra draft/"],
] as const)(
  "a host with intact files that answers %j does not pass",
  async ([overrides, status, found]) => {
    await publishShared();
    expect(await compare(await serve(overrides))).toMatchObject({ status, found: [found] });
  },
);

describe("two builds with other facts", () => {
  const commit = { sha: "a".repeat(40), clean: true };
  const settings = { repository: null, branch: null, address: null, basePath: "/", node: "24.1.0" };
  test.for([
    [`git checkout ${"b".repeat(40)}`, { commit: { ...commit, sha: "b".repeat(40) } }],
    ["commit differs: none", { commit: null }],
    ["working tree differs", { commit: { ...commit, clean: false } }],
    [
      "RECEIPTS_REPOSITORY=https://git.example/r",
      { settings: { ...settings, repository: "https://git.example/r" } },
    ],
    ["GITHUB_REF='refs/heads/a;b'", { settings: { ...settings, branch: "a;b" } }],
    ["--site=https://example.org", { settings: { ...settings, address: "https://example.org" } }],
    ["--base=/blog/", { settings: { ...settings, basePath: "/blog/" } }],
    ["nvm install 26.0.0", { settings: { ...settings, node: "26.0.0" } }],
  ] as const)("fail only if files differ, with the hint %s", async ([hint, facts]) => {
    await publishShared();
    editRecord("rebuilt", (record) => Object.assign(record, { commit, settings }));
    editRecord("live", (record) => Object.assign(record, { commit, settings }, facts));
    expect(await compare()).toMatchObject({
      status: 0,
      text: expect.not.stringContaining("hint:"),
    });
    write("rebuilt/post/index.html", "<h1>Six</h1>");
    const { status, text } = await compare();
    expect(text).toMatch(/^failed: .*1 file differs from your rebuild\n/);
    expect(text.match(/^hint: .*/gm)).toContainEqual(expect.stringContaining(hint));
    expect(status).toBe(1);
  });

  test.for([
    ["an earlier commit", 2, () => git("rev-parse", "HEAD~")],
    ["the same commit", 1, () => git("rev-parse", "HEAD")],
    ["an abbreviation of the same commit", 1, () => git("rev-parse", "--short", "HEAD")],
    ["a tag of the same commit", 1, () => git("rev-parse", "v1")],
    ["a commit that the clone lacks", 1, () => "5e".repeat(20)],
  ] as const)(
    "with a changed page, of which one names %s, exit with %i",
    async ([, status, claim]) => {
      await publishShared({ "post/index.html": "<h1>Eight</h1>" });
      git("init", "--quiet");
      for (const message of ["One", "Two"]) git("commit", "--allow-empty", "--message", message);
      git("tag", "--force", "--message", "Release", "v1");
      for (const [directory, sha] of Object.entries({
        rebuilt: git("rev-parse", "HEAD"),
        live: claim(),
      }))
        editRecord(directory, (record) =>
          Object.assign(record, { commit: { ...commit, sha: sha.trim() } }),
        );
      expect(await compare()).toMatchObject({
        status,
        text: expect.stringMatching(/^.*1 file differs/),
      });
    },
  );

  test.for([
    ["live", 1, "passed"],
    ["rebuilt", 2, "not done"],
  ] as const)(
    "with a changed page and a run that %s lacks exit with %i, and the reruns are %s",
    async ([directory, status, reruns]) => {
      await publishShared({ "post/index.html": "<h1>Eight</h1>" });
      editRecord(directory, (record) =>
        Object.assign(record, { runs: [], notRun: [{ id: "a/b", reason: "no sh" }] }),
      );
      expect(await compare()).toMatchObject({
        status,
        text: expect.stringMatching(`^.*1 file differs.*\n.*\n +reruns +${reruns}`),
      });
    },
  );

  test.for(["live", "rebuilt"])(
    "are incomplete if a run was unavailable in %s",
    async (directory) => {
      await publishShared();
      editRecord(directory, (record) =>
        Object.assign(record, { runs: [], notRun: [{ id: "a/b", reason: "no sh" }] }),
      );
      expect(await compare()).toMatchObject({
        status: 2,
        text: expect.stringMatching(/build did not run a\/b/),
      });
    },
  );
});

test.for(["deploy-manifest.json", "artifacts/a/b/stdout.txt"])(
  "a rebuild with another %s does not count as a rerun",
  async (name) => {
    await publishShared();
    write(`rebuilt/${name}`, `${read(`rebuilt/${name}`)}\n`);
    expect((await compare()).text).toMatch(/reruns +not done/);
  },
);

test.for(["evidence/accessibility.json", "attestations/a.sigstore.json"])(
  "%s from the sources is compared, whatever the copy declares",
  async (name) => {
    await publishBoth({ [name]: "[8]" }, {}, { [name]: "[5]" });
    editRecord("live", (record) => Object.assign(record, { records: [name] }));
    const { found, text } = await compare();
    expect(found).toEqual([`changed ${name}`]);
    expect(text.match(/The records.*/)?.[0]).not.toContain(name);
  },
);

// links.test.ts has the other places in which a file can have a URL.
test.for([
  ['<a href="post/?ref=a&amp;b">', "/post/?ref=a&b", "changed post/index.html"],
  ['<a href="?page=2">', "/?page=2", "changed index.html"],
  [
    '<script src="_astro/page.1.js?v=1"></script>',
    "/_astro/page.1.js?v=1",
    "changed _astro/page.1.js",
  ],
] as const)("the URL in %s is requested", async ([html, url, found]) => {
  await publishBoth({}, {}, { "index.html": html });
  expect((await compare(await serve())).status).toBe(0);
  expect(await compare(await serve({ [url]: "Eight" }))).toMatchObject({
    status: 1,
    found: [found],
  });
});

test("a URL in a stylesheet is requested with its spaces encoded", async () => {
  await publishBoth({}, {}, { "a/s.css": "@font-face { src: url('b (1).woff2') }" });
  expect((await compare(await serve())).status).toBe(0);
  expect(await compare(await serve({ "/a/b%20(1).woff2": "Eight" }))).toMatchObject({
    status: 1,
    found: ["extra a/b (1).woff2"],
  });
});

test.for([
  ["about/", {}, 0, "about/ in index.html"],
  ["about", {}, 0, "about in index.html"],
  ["about", { "/about": 404 }, 2, "about.html could not be compared"],
] as const)(
  "a dead link to %s on a host with %j exits with %i",
  async ([link, overrides, status, message]) => {
    await publishBoth({}, {}, { "index.html": `<a href="${link}">`, "about.html": "<p>About" });
    expect(await compare(await serve(overrides))).toMatchObject({
      status,
      text: expect.stringContaining(message),
    });
  },
);

test.for([
  [403, 0],
  [sources["index.html"] ?? "", 0],
  ["<p>Eight", 1],
] as const)(
  "a host that answers %j for its configuration exits with %i",
  async ([answer, status]) => {
    await publishBoth({}, {}, { ".nojekyll": "" });
    expect((await compare(await serve({ "/_headers": answer, "/.nojekyll": answer }))).status).toBe(
      status,
    );
  },
);

test("the report advises no option that was passed, and each command points to the other", async () => {
  await publishShared();
  expect((await compare(inRoot("accepted"))).text).not.toContain("--against");
  expect((await runReceipts(".", ["audit", "live", "--save", "saved"])).output).toContain(
    "node audit.mjs URL --save",
  );
  await expect(
    promisify(execFile)(process.execPath, [inRoot("live/audit.mjs"), "--against", "rebuilt"]),
  ).rejects.toThrow("Pass it to receipts audit");
});
