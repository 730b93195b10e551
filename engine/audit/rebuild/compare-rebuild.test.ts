import { execFile } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import { createServer } from "node:http";
import { promisify } from "node:util";
import { describe, expect, onTestFinished, test } from "vitest";
import { runReceipts } from "../../command-line.testing.ts";
import { git } from "../../git/repository.testing.ts";
import { publishInto, type Rerun, refresh } from "../../index.ts";
import { inRoot } from "../../project.ts";
import {
  acceptAll,
  added,
  newProject,
  read,
  shareProject,
  write,
} from "../../runs/discovery/project.testing.ts";
import { loadProjectProvider } from "../../runs/programs/provider.ts";
import { runExtendedAudit } from "../extended-audit.ts";
import { auditText, placeOf } from "../standalone/index.ts";
import { type BuildRecord, listUnavailable } from "./build-record.ts";

let rerun: Rerun;
const prepare = shareProject(async () => {
  newProject({});
  await added("a/b", "echo 42");
  await acceptAll();
  rerun = await refresh({});
});

type Files = Readonly<Record<string, string | undefined>>;

const sources: Files = {
  "index.html":
    '<a href="post/">Post</a> <a href="draft/">Draft</a><script src="_astro/gone.1.js"></script>',
  "post/index.html": '<h1>Five of these eight</h1><p class="a">The fee is 12 cents.</p>',
  "404.html": "<p>Not found",
  "_astro/page.1.js": "draw(5)",
  "chart.png": "\u0000five",
  "data/history.json": "[5]",
  _headers: "/*\n  X-A: b\n",
};

/** Publishes `rebuilt`, and `live` with some changes. Every digest in `live` agrees with its files. */
async function publishBoth(
  changes: Files = {},
  options: { path?: string } = {},
  shared: Files = {},
): Promise<void> {
  await prepare();
  const sites = { rebuilt: { ...sources, ...shared }, live: { ...sources, ...shared, ...changes } };
  for (const [at, [directory, files]] of Object.entries(sites).entries()) {
    for (const [name, text] of Object.entries(files))
      if (text !== undefined) write(`${directory}/${name}`, text);
    await publishInto(directory, rerun, { startedOn: new Date(at), ...options });
  }
}

function editRecord(
  directory: string,
  edit: (record: ReturnType<typeof JSON.parse>) => unknown,
): void {
  const record = JSON.parse(read(`${directory}/execution.json`));
  edit(record);
  write(`${directory}/execution.json`, JSON.stringify(record));
}

/** Serves `live`. An override is a status, the target of a redirect, or a page. */
async function serve(overrides: Readonly<Record<string, string | number>> = {}): Promise<string> {
  const server = createServer(({ url = "" }, response) => {
    const override = overrides[url];
    if (typeof override === "number") return response.writeHead(override).end("<p>Eight");
    if (override?.startsWith("/")) return response.writeHead(302, { location: override }).end();
    if (override !== undefined) return response.end(override);
    const file = inRoot(`live${url.replace(/\?.*/, "").replace(/\/$/, "/index.html")}`);
    return fs.readFile(file, (error, bytes) =>
      error || /^\/(?:_headers|404\.html)$/.test(url)
        ? response.writeHead(404).end(read("live/404.html"))
        : response.end(bytes),
    );
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");
  return `http://127.0.0.1:${Object(server.address()).port}/`;
}

async function compare(location = inRoot("live"), allowedLinks: readonly string[] = []) {
  const report = await runExtendedAudit(await placeOf(location), {
    provider: await loadProjectProvider(),
    checks: [],
    rerun: false,
    against: inRoot("rebuilt"),
    allowedLinks,
    digests: {},
    signatures: undefined,
    log: () => undefined,
  });
  const found = report.problems.filter(({ level }) => level === "rebuild");
  return {
    status: report.status,
    found: found.map(({ kind, name }) => `${kind} ${name.replace(/^\//, "")}`),
    text: auditText(report),
  };
}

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

  test.for([
    ["changed", "post/index.html", "<h1>Eight</h1>"],
    ["changed", "404.html", "<p>Eight"],
    ["changed", "_astro/page.1.js", "draw(8)"],
    ["changed", "chart.png", "\u0000eight"],
    ["changed", "data/history.json", "[8]"],
    ["missing", "post/index.html", undefined],
    ["extra", "news.html", "<p>Eight"],
    ["extra", "attestations/index.html", "<p>Eight"],
    ["extra", ".vite/index.html", "<p>Eight"],
    ["extra", "_astro/more.1.js", "draw(8)"],
    ["extra", "_redirects", "/post/ /news"],
  ] as const)(
    'fails with the finding "%s" for %s, although its digests agree',
    async ([kind, name, text]) => {
      await publishBoth({ [name]: text }, options);
      expect(await compare()).toMatchObject({ status: 1, found: [`${kind} ${name}`] });
      const served = await compare(await serve());
      expect([served.status, served.found.join()]).toEqual([1, expect.stringContaining(name)]);
    },
  );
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

test("a changed page that the copy does not list fails at a URL", async () => {
  await publishBoth({ "post/index.html": undefined });
  write("live/post/index.html", "<h1>Eight</h1>");
  expect(await compare(await serve())).toMatchObject({
    status: 1,
    found: ["changed post/index.html"],
  });
});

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
    await publishBoth();
    expect(await compare(await serve(overrides))).toMatchObject({ status, found: [found] });
  },
);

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
    await publishBoth();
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
      await publishBoth({ "post/index.html": "<h1>Eight</h1>" });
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
      await publishBoth({ "post/index.html": "<h1>Eight</h1>" });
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
      await publishBoth();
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

test.for(["deploy-manifest.json", "artifacts/a/b/stdout.txt"])(
  "a rebuild with another %s does not count as a rerun",
  async (name) => {
    await publishBoth();
    write(`rebuilt/${name}`, `${read(`rebuilt/${name}`)}\n`);
    expect((await compare()).text).toMatch(/reruns +not done/);
  },
);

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

test.for([
  ['<img srcset="chart.png, a,b.svg 2x,c.svg 3x">', "/a,b.svg", "extra a,b.svg"],
  ['<link imagesrcset="chart.png 1x,c.svg 3x">', "/c.svg", "extra c.svg"],
  ['<video src="chart.png" poster="p.png">', "/p.png", "extra p.png"],
  ['<object data="o.svg">', "/o.svg", "extra o.svg"],
  ['<form action="find">', "/find", "extra find"],
  ['<meta http-equiv="Refresh" content="0; URL=next">', "/next", "extra next"],
  ['<base href="/post/"><a href="next">', "/post/next", "extra post/next"],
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

test.for([
  ["a/s.css", '@import "b.css";', "a/b.css"],
  ["a/s.css", "p { background: URL( ../b.png ) } /* url(c.png) */", "b.png"],
  ["a/s.css", "@font-face { src: url(data:,a), url('b (1).woff2') }", "a/b (1).woff2"],
  ["a/p.svg", '<svg><image xlink:href="b.png"/></svg>', "a/b.png"],
  ["a/p.svg", "<svg><style>@import url(b.css);</style></svg>", "a/b.css"],
  ["index.html", '<p style="background: url(&quot;b.png&quot;)">url(c.png)', "b.png"],
] as const)("the URL that %s has in %s is requested", async ([name, text, extra]) => {
  await publishBoth({}, {}, { [name]: text });
  expect((await compare(await serve({ "/c.png": "Eight", "/a/c.png": "Eight" }))).status).toBe(0);
  expect(await compare(await serve({ [encodeURI(`/${extra}`)]: "Eight" }))).toMatchObject({
    status: 1,
    found: [`extra ${extra}`],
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

test("the report advises no option that was passed, and each command points to the other", async () => {
  await publishBoth();
  expect((await compare(inRoot("accepted"))).text).not.toContain("--against");
  expect((await runReceipts(".", ["audit", "live", "--save", "saved"])).output).toContain(
    "node audit.mjs URL --save",
  );
  await expect(
    promisify(execFile)(process.execPath, [inRoot("live/audit.mjs"), "--against", "rebuilt"]),
  ).rejects.toThrow("Pass it to receipts audit");
});
