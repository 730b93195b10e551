import { sha256Hex } from "@receipts/formats/text/digest.ts";
import {
  type AuditReport,
  addressPlace,
  audit,
  folderPlace,
  type PublishedCopy,
} from "receipts/audit/standalone/index.ts";
import { afterAll, beforeAll, expect, test } from "vitest";
import { base, dist, listSiteFiles, readSiteFile } from "../support/built-site.ts";
import { includesNightly } from "../support/nightly.ts";
import { readFileTree } from "../support/repository-copy.ts";
import { createReducedSite } from "./support/reduced-site.ts";
import { openIsolatedTab } from "./support/shared-tab.ts";
import { setUpSite } from "./support/site-fixture.ts";
import { serveSite } from "./support/static-server.ts";

const files = new Map<string, Uint8Array<ArrayBuffer>>();
const site = setUpSite({ rendersFrames: false });
beforeAll(() => {
  for (const name of listSiteFiles()) files.set(name, new Uint8Array(readSiteFile(name)));
});
afterAll(() => files.clear());

// `folderPlace` reads a published copy from a directory, and `addressPlace` reads one from a URL.
test("the built site passes the audit as a directory", async () => {
  expect(await audit(await folderPlace(dist))).toMatchObject({ status: 0, problems: [] });
});

// `audit-page.test.ts` and, in the nightly run, `hosts.test.ts` also audit over HTTP.
if (includesNightly) {
  test("the built site passes the audit over HTTP", async () => {
    expect(await audit(addressPlace(site.url("")))).toMatchObject({ status: 0, problems: [] });
  });
}

test.for(
  ["en", "ja"].flatMap((language) =>
    ["blog/the-append-only-ledger", "demos/admission"].map(
      (page) => `${language}/${page}/index.html`,
    ),
  ),
)(
  "each changed figure of %s fails the audit, although the page's digest was changed too",
  async (page) => {
    const original = readSiteFile(page).toString();
    // The class finds a figure that lacks a mark. Its last character is replaced.
    const figure =
      /(<\w+ [^>]*(?:class="receipts-figure[ "]|data-receipts-mark)[^>]*>[^<]*)([^<])(?=<)/g;
    const forged = Buffer.from(
      original.replaceAll(figure, (_, start, last) => start + (last === "7" ? "1" : "7")),
    );
    const execution = JSON.parse(readSiteFile("execution.json").toString());
    Object.assign(
      execution.files.find(({ name }: { name: string }) => name === page),
      { digest: { sha256: await sha256Hex(forged) }, bytes: forged.length },
    );
    const copy = new Map([
      ...files,
      [page, forged],
      ["execution.json", Buffer.from(JSON.stringify(execution))],
    ]);
    const { problems, figures } = await audit(
      { address: "memory", read: async (name) => copy.get(name) },
      { skip: (name) => name !== page },
    );
    expect(figures).toBeGreaterThan(10);
    expect(problems.map(({ kind }) => kind)).toEqual(
      original.match(figure)?.map(() => "wrong figure"),
    );
  },
);

/** Audits the built site in memory, with a byte flipped in each of these files. */
function auditWithFlipped(
  names: readonly string[],
  skip = (_name: string) => false,
): Promise<AuditReport> {
  const changed = new Set(names);
  const copy: PublishedCopy = {
    address: "memory",
    read: async (name) => {
      const bytes = files.get(name);
      return bytes !== undefined && changed.has(name) ? flipBit(bytes, 7919) : bytes;
    },
  };
  return audit(copy, { skip });
}

/** The files that an audit reads first. `execution.json` is omitted, because it has timestamps and no published digest. */
const indexFiles = [
  "deploy-manifest.json",
  "SHA256SUMS",
  "builders.json",
  "diff.json",
  "history.json",
];

test.each(indexFiles)("the audit detects a flipped byte in %s and names the file", async (name) => {
  const { status, problems } = await auditWithFlipped(
    [name],
    (other) => !indexFiles.includes(other),
  );
  expect(problems.filter(({ sentence: message }) => message.includes(name))).not.toEqual([]);
  expect(status).toBe(1);
});

test("the audit detects a flipped byte in any other file, and names only the changed files", async () => {
  const otherFiles = listSiteFiles().filter(
    (name) => ![...indexFiles, "execution.json"].includes(name) && files.get(name)?.length !== 0,
  );
  for (const half of [0, 1]) {
    const names = otherFiles.filter((_, index) => index % 2 === half);
    const { status, problems } = await auditWithFlipped(names);
    const reported = problems.map(({ kind, name, sentence: message }) => [
      kind,
      name,
      message.includes(name),
    ]);
    // A flipped byte inside a figure or its mark also makes that figure wrong.
    const fileProblems = reported.filter(
      ([kind, name]) => !(kind === "wrong figure" && names.includes(String(name))),
    );
    expect(fileProblems).toEqual(names.toSorted().map((name) => ["changed", name, true]));
    expect(status).toBe(1);
  }
});

test("the audit names every missing file", async () => {
  const report = await audit({
    address: "memory",
    read: async (name) => (isFileList(name) ? files.get(name) : undefined),
  });
  const reported = new Set(report.problems.map(({ name }) => name));
  // A web host may decline to serve these two files, but a directory must contain them.
  const notServedByHost = report.notChecked.filter(
    ({ gap: skipReason }) => skipReason === "kept by the host",
  );
  expect(notServedByHost.map(({ sentence: message }) => message.split(":")[0])).toEqual([
    "404.html",
    "_headers",
  ]);
  for (const name of ["404.html", "_headers"]) reported.add(name);
  const removed = listSiteFiles().filter((name) => !isFileList(name));
  expect(removed.filter((name) => !reported.has(name))).toEqual([]);
});

/** Returns whether a file is one of the lists of expected files. */
function isFileList(name: string): boolean {
  return ["deploy-manifest.json", "SHA256SUMS", "execution.json"].includes(name);
}

/** Returns a copy of the bytes with the lowest bit of one byte flipped. */
function flipBit(bytes: Uint8Array<ArrayBuffer>, index: number): Uint8Array<ArrayBuffer> {
  const changed = bytes.slice();
  const offset = index % bytes.length;
  changed[offset] = (changed[offset] ?? 0) ^ 1;
  return changed;
}

// `audit-page.test.ts` runs the same auditor in a page.
if (includesNightly) {
  test("audit.mjs runs in a page and audits the site that serves it", async () => {
    const reducedSite = await createReducedSite(["admission/escrow"]);
    const host = await serveSite(reducedSite.directory, base);
    try {
      const page = await openIsolatedTab(site);
      await page.goto(`${host.origin}${base}en/`);
      // Passed as a string, so that the test runner leaves the import to the browser.
      const report = await page.evaluate<AuditReport>(
        `import("${base}audit.mjs").then(({ addressPlace, audit }) =>
         audit(addressPlace(new URL("${base}", location.href).href)))`,
      );
      expect(report).toMatchObject({ status: 0, problems: [] });
      expect(report.files).toBe(readFileTree(reducedSite.directory).size - 1);
    } finally {
      await host.close();
      reducedSite.remove();
    }
  });
}
