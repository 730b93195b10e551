import { once } from "node:events";
import fs from "node:fs";
import { createServer } from "node:http";
import { expect, onTestFinished } from "vitest";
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

export let rerun: Rerun;
const prepare = shareProject(async () => {
  newProject({});
  await added("a/b", "echo 42");
  await acceptAll();
  rerun = await refresh({});
});

type Files = Readonly<Record<string, string | undefined>>;

export const sources: Files = {
  "index.html":
    '<a href="post/">Post</a> <a href="draft/">Draft</a><script src="_astro/gone.1.js"></script>',
  "post/index.html": '<h1>Five of these eight</h1><p class="a">The fee is 12 cents.</p>',
  "404.html": "<p>Not found",
  "_astro/page.1.js": "draw(5)",
  "chart.png": "\u0000five",
  "data/history.json": "[5]",
  _headers: "/*\n  X-A: b\n",
};

/** A finding, the file that causes it, and the text of that file in `live`. */
export const tamperings = [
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
] as const;

/** Checks that a changed file gives its finding in a directory and at a URL. */
export async function expectFinding(
  [kind, name, text]: (typeof tamperings)[number],
  options: { path?: string },
): Promise<void> {
  await publishBoth({ [name]: text }, options);
  expect(await compare()).toMatchObject({ status: 1, found: [`${kind} ${name}`] });
  const served = await compare(await serve());
  expect([served.status, served.found.join()]).toEqual([1, expect.stringContaining(name)]);
}

/** Publishes `rebuilt`, and `live` with some changes. Every digest in `live` agrees with its files. */
export async function publishBoth(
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

export function editRecord(
  directory: string,
  edit: (record: ReturnType<typeof JSON.parse>) => unknown,
): void {
  const record = JSON.parse(read(`${directory}/execution.json`));
  edit(record);
  write(`${directory}/execution.json`, JSON.stringify(record));
}

/** Serves `live`. An override is a status, the target of a redirect, or a page. */
export async function serve(
  overrides: Readonly<Record<string, string | number>> = {},
): Promise<string> {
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

export async function compare(location = inRoot("live"), allowedLinks: readonly string[] = []) {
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
