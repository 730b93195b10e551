import { hash } from "node:crypto";
import { audit, folderPlace } from "receipts/audit/standalone/index.ts";
import { expect, test } from "vitest";
import { dist, listContentPages, readSiteFile } from "../support/built-site.ts";

/** Matches the text of a figure's link, whether or not it has a mark, and that of any other marked value. */
const figurePattern =
  /(?:class="receipts-figure[ "]|data-receipts-mark=(?!"\{&quot;kind&quot;:&quot;(?:input|stream|command)\b))[^>]*>([^<]+)/g;

/** Matches the start tag of a marked source, command or output. */
const listingPattern =
  /data-receipts-mark="\{&quot;kind&quot;:&quot;(?:input|stream|command)\b[^>]*>/g;

const pages = ["en", "ja"].flatMap((language) =>
  ["blog/the-append-only-ledger", "demos/admission", "notes/how-admission-decides"].map(
    (page) => `${language}/${page}/index.html`,
  ),
);

test.each(pages)(
  "the audit reports each changed figure of %s, even with a matching page digest",
  async (page) => {
    const html = readSiteFile(page).toString();
    const figures = [...html.matchAll(figurePattern)];
    expect(figures.length).toBeGreaterThan(20);
    // The digest is forged well enough to hide a change to other text.
    expect(await auditForged(page, html.replace("<h1", "<h2"))).toMatchObject({
      problems: [],
      figures: figures.length + [...html.matchAll(listingPattern)].length,
    });
    const forge = (text: string) =>
      text.replace(/[\da-z](?=[^\da-z]*$)/i, (last) => (last === "7" ? "8" : "7"));
    const report = await auditForged(page, html.replaceAll(figurePattern, forge));
    expect(report.status).toBe(1);
    expect(
      report.problems.map(({ sentence }) => sentence.split("the page says ")[1]).sort(),
    ).toEqual(figures.map(([, text = ""]) => `${forge(text)}.`).sort());
    expect(report.problems.filter(({ sentence }) => !sentence.includes(page))).toEqual([]);
  },
);

test.for([
  ["en/bench/index.html", /(?<=<b><span data-receipts-mark=[^>]*>)[^<]+/],
  ["ja/bench/index.html", /(?<=<td[^>]*><span data-receipts-mark=[^>]*>)[^<]+/],
  ["en/blog/races/index.html", /(?<=data-level="\d"[^>]*>\s*<span data-receipts-mark=[^>]*>)\d+/],
  ["ja/blog/races/index.html", /(?<=\/<span data-receipts-mark=[^>]*>)\d+(?=<\/span>通り)/],
] as const)(
  "the audit names a changed number in a table or a bar of %s",
  async ([page, pattern]) => {
    const html = readSiteFile(page).toString();
    expect((await auditForged(page, html)).problems).toEqual([]);
    const forged = pattern.exec(html)?.[0].replace(/\d$/, (last) => (last === "7" ? "8" : "7"));
    const { problems } = await auditForged(page, html.replace(pattern, `${forged}`));
    expect(problems.map(({ sentence }) => sentence)).toEqual([
      expect.stringContaining(`the page says ${forged}.`),
    ]);
  },
);

test("the audit reports each changed source and transcript of an article", async () => {
  const page = "en/blog/the-append-only-ledger/index.html";
  const html = readSiteFile(page).toString();
  const count = [...html.matchAll(listingPattern)].length;
  expect(count).toBeGreaterThan(4);
  const { problems } = await auditForged(page, html.replaceAll(listingPattern, "$& 7"));
  expect(problems.filter(({ sentence }) => sentence.includes("line 1 of"))).toHaveLength(count);
});

test.for(["en", "ja"])(
  "the audit passes the %s gallery, and reports each changed figure and listing of its examples",
  async (language) => {
    const page = `${language}/notes/gallery/index.html`;
    const html = readSiteFile(page).toString();
    expect((await auditForged(page, html)).problems).toEqual([]);
    for (const pattern of [/<a class="receipts-figure[ "][^>]*>/g, listingPattern]) {
      const count = [...html.matchAll(pattern)].length;
      expect(count).toBeGreaterThan(1);
      const { problems } = await auditForged(page, html.replaceAll(pattern, "$&7"));
      expect(problems.length).toBeGreaterThanOrEqual(count);
    }
  },
);

const pagesWithAmounts = [...pages, "en/blog/admission-without-locks/index.html"];

test.each(pagesWithAmounts)("every amount in the tables and charts of %s has a mark", (page) => {
  // The page computes a table's footer and a chart's running totals. A `Chart` or a `Table` has one mark for all its data.
  const html = readSiteFile(page)
    .toString()
    .replaceAll(/<tfoot.*?<\/tfoot>|<figure class="receipts-(?:chart|table).*?<\/figure>/gs, "");
  const amounts =
    html.match(
      /<(?:td|dd|b|s|tspan|text class="(?:value|end)")(?: [^>]*)?>[-+\u2212]?\d[\d,.]* ?</g,
    ) ?? [];
  expect(amounts.length).toBeGreaterThan(20);
  expect(amounts.filter((amount) => !amount.includes("data-receipts-mark="))).toEqual([]);
});

test("every figure of the site has a mark", () => {
  const tags = listContentPages().flatMap(
    ({ html }) => html.match(/<a class="receipts-figure[ "][^>]*>/g) ?? [],
  );
  expect(tags).not.toEqual([]);
  expect(tags.filter((tag) => !tag.includes("data-receipts-mark="))).toEqual([]);
});

/** Audits one page after replacing it with HTML of the same size, and its digest in `execution.json`. */
async function auditForged(page: string, html: string) {
  const execution = readSiteFile("execution.json")
    .toString()
    .replace(hash("sha256", readSiteFile(page)), hash("sha256", html));
  const texts = new Map([
    [page, html],
    ["execution.json", execution],
  ]);
  const site = await folderPlace(dist);
  const read = async (name: string) =>
    texts.has(name) ? new TextEncoder().encode(texts.get(name)) : site.read(name);
  return audit({ address: "memory", read }, { skip: (name) => name !== page });
}
