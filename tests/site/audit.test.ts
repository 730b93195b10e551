import {
  type AuditReport,
  addressPlace,
  audit,
  folderPlace,
  type PublishedCopy,
} from "receipts/audit/standalone/index.ts";
import { afterAll, beforeAll, expect, test } from "vitest";
import { base, builtBytes, builtFiles, dist } from "../support/built-site.ts";
import { filesBelow } from "../support/copy-of-repository.ts";
import { forShortVisits, openBrowser } from "./support/browser.ts";
import { siteOf } from "./support/lighter-site.ts";
import { type SiteServer, serveSite } from "./support/static-server.ts";

const files = new Map<string, Uint8Array<ArrayBuffer>>();
let server: SiteServer;
beforeAll(async () => {
  for (const name of builtFiles()) files.set(name, new Uint8Array(builtBytes(name)));
  server = await serveSite(dist, base);
});
afterAll(() => {
  files.clear();
  return server?.close();
});

test("the built site is sound, in its folder and where it is served", async () => {
  expect(await audit(await folderPlace(dist))).toMatchObject({ status: 0, problems: [] });
  const served = await audit(addressPlace(`${server.origin}${base}`));
  expect(served).toMatchObject({ status: 0, problems: [] });
});

/** Audits the built site in memory, with a byte flipped in each of these files. */
function auditWithFlipped(
  names: readonly string[],
  skip = (_name: string) => false,
): Promise<AuditReport> {
  const changed = new Set(names);
  const place: PublishedCopy = {
    address: "memory",
    read: async (name) => {
      const bytes = files.get(name);
      return bytes !== undefined && changed.has(name) ? flipped(bytes, 7919) : bytes;
    },
  };
  return audit(place, { skip });
}

/** The files that an audit reads before all others; no digest of `execution.json`, with its clocks, is published. */
const readFirst = [
  "deploy-manifest.json",
  "SHA256SUMS",
  "builders.json",
  "diff.json",
  "history.json",
];

test.each(readFirst)("a byte flipped in %s is found, by name", async (name) => {
  const { status, problems } = await auditWithFlipped(
    [name],
    (other) => !readFirst.includes(other),
  );
  expect(problems.filter(({ sentence }) => sentence.includes(name))).not.toEqual([]);
  expect(status).toBe(1);
});

test("a byte flipped is found in every other file, by name, and no file beside it is blamed", async () => {
  const others = builtFiles().filter(
    (name) => ![...readFirst, "execution.json"].includes(name) && files.get(name)?.length !== 0,
  );
  for (const half of [0, 1]) {
    const names = others.filter((_, at) => at % 2 === half);
    const { status, problems } = await auditWithFlipped(names);
    const told = problems.map(({ kind, name, sentence }) => [kind, name, sentence.includes(name)]);
    expect(told).toEqual(names.toSorted().map((name) => ["changed", name, true]));
    expect(status).toBe(1);
  }
});

test("every file that is gone is missed, by name", async () => {
  const report = await audit({
    address: "memory",
    read: async (name) => (tellsOfOthers(name) ? files.get(name) : undefined),
  });
  const told = new Set(report.problems.map(({ name }) => name));
  // An address may keep these two; a folder may not.
  const kept = report.notChecked.filter(({ gap }) => gap === "kept by the host");
  expect(kept.map(({ sentence }) => sentence.split(":")[0])).toEqual(["404.html", "_headers"]);
  for (const name of ["404.html", "_headers"]) told.add(name);
  const gone = builtFiles().filter((name) => !tellsOfOthers(name));
  expect(gone.filter((name) => !told.has(name))).toEqual([]);
});

/** The files that say what there has to be. */
function tellsOfOthers(name: string): boolean {
  return ["deploy-manifest.json", "SHA256SUMS", "execution.json"].includes(name);
}

/** The bytes with one of them changed in its lowest bit. */
function flipped(bytes: Uint8Array<ArrayBuffer>, at: number): Uint8Array<ArrayBuffer> {
  const changed = bytes.slice();
  const offset = at % bytes.length;
  changed[offset] = (changed[offset] ?? 0) ^ 1;
  return changed;
}

// A browser reads the whole site in `site-audit-page.test.ts`.
test("a page can audit the site that it is on", async () => {
  const lighter = await siteOf(["admission/escrow"]);
  const host = await serveSite(lighter.folder, base);
  const browser = await openBrowser(forShortVisits({ draws: false }));
  try {
    const page = await browser.newPage();
    await page.goto(`${host.origin}${base}en/`);
    // As text, so that the test runner leaves the import to the browser.
    const found = await page.evaluate<AuditReport>(
      `import("${base}audit.mjs").then(({ addressPlace, audit }) =>
         audit(addressPlace(new URL("${base}", location.href).href)))`,
    );
    expect(found).toMatchObject({ status: 0, problems: [] });
    expect(found.files).toBe(filesBelow(lighter.folder).size - 1);
  } finally {
    await browser.close();
    await host.close();
    lighter.remove();
  }
});
