import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { decodeManifest } from "@receipts/formats/engine/manifest.ts";
import { parse } from "postcss";
import { beforeAll, describe, expect, test } from "vitest";
import type { BuiltPage } from "../../integrations/astro/integration/built-pages.ts";
import { inRoot, root } from "../../scripts/common/paths.ts";
import { readHostHeaders } from "../../scripts/pages/host-headers.ts";
import { samplePagePaths } from "../../scripts/pages/page-kinds.ts";
import { findExceededBudgets, measurePageSizes } from "../../scripts/pages/page-sizes.ts";
import { getRepositoryUrl } from "../../site/data/repository-url.ts";
import { accessibilityMessages } from "../../site/i18n/en/accessibility.ts";
import {
  base,
  dist,
  listContentPages,
  listSiteFiles,
  readSiteFile,
} from "../support/built-site.ts";

let pages: readonly BuiltPage[] = [];
let files: ReadonlySet<string> = new Set();

beforeAll(() => {
  expect(existsSync(dist), `${dist} is built first`).toBe(true);
  pages = listContentPages();
  // The tests below loop over the pages of each language.
  expect(pages.map(getLanguage)).toEqual(expect.arrayContaining(["en", "ja"]));
  files = new Set(listSiteFiles());
});

const manifest = decodeManifest(readFileSync("deploy-manifest.json", "utf8"));

describe("the built pages", () => {
  test("declare their language and link to their version in every language", () => {
    for (const { url, html } of pages.filter((page) => getLanguage(page) !== undefined)) {
      const language = getLanguage({ url });
      expect(html, url).toContain(`<html lang="${language}">`);
      for (const other of ["en", "ja"]) {
        const translationUrl = url.replace(`${base}${language}/`, `${base}${other}/`);
        expect(files.has(toFilePath(translationUrl)), translationUrl).toBe(true);
        expect(html, url).toMatch(
          new RegExp(
            `<link rel="alternate" hreflang="${other}" href="https?://[^"]*${translationUrl}"`,
          ),
        );
      }
    }
  });

  test("have a content security policy, and no inline style or handler that it would block", () => {
    for (const { url, html } of pages) {
      expect(html, url).toMatch(/http-equiv="content-security-policy"/);
      expect(html.match(/<[^>]*\sstyle=/)?.[0], url).toBeUndefined();
      expect(html.match(/<[^>]*\son[a-z]+=/)?.[0], url).toBeUndefined();
    }
  });

  test("link to the source repository only if one is configured", () => {
    const repository = getRepositoryUrl();
    for (const { url, html } of pages) {
      const [, link] =
        /<a href="([^"]*)"[^>]*>(?:Source repository|ソースのリポジトリ)</.exec(html) ?? [];
      expect(link, url).toBe(repository);
    }
  });

  test("never suggest running npx with a bare package name, which would download a third party's package", () => {
    // Source pages show their files verbatim.
    for (const { url, html } of pages.filter((page) => !page.url.includes("/sources/"))) {
      expect(html.match(/npx (?:yichus|evenly|receipts)\b/)?.[0], url).toBeUndefined();
    }
  });

  test("are listed in the sitemap once per language, with their translations", () => {
    const sitemap = readSiteFile("sitemap-0.xml").toString();
    for (const { url } of pages.filter((page) => getLanguage(page) !== undefined)) {
      expect(sitemap, url).toMatch(new RegExp(`<loc>https?://[^<]*${url}</loc>`));
      const entry =
        sitemap.split("<url>").find((candidate) => candidate.includes(`${url}</loc>`)) ?? "";
      const languages = [...entry.matchAll(/hreflang="([^"]*)"/g)].map((match) => match[1]);
      expect(languages, url).toEqual(["en", "ja"]);
    }
    expect(sitemap).not.toContain("/404");
  });

  test("allow neither eval nor WebAssembly in their own content security policy", () => {
    for (const { url, html } of pages) {
      expect(/<meta[^>]*content-security-policy[^>]*>/.exec(html)?.[0], url).not.toMatch(/-eval/);
    }
  });

  test("estimate a similar reading time in both languages", () => {
    const getReadingMinutes = ({ html }: BuiltPage) =>
      Number(/(\d+)(?: min read|分)<\/span>/.exec(html)?.[1]);
    const posts = pages.filter(({ url }) => /\/en\/blog\/[^/]+\//.test(url));
    expect(posts.length).toBeGreaterThan(0);
    for (const post of posts) {
      const url = post.url.replace("/en/", "/ja/");
      const translated = pages.find((page) => page.url === url);
      if (translated === undefined) throw new Error(`${url} does not exist`);
      const ratio = getReadingMinutes(translated) / getReadingMinutes(post);
      expect(Math.abs(Math.log(ratio)), `${url}: ${ratio}`).toBeLessThan(Math.log(1.3));
    }
  });

  test("have no line break between two Japanese characters, which would render as a space", () => {
    const japaneseCharacter = "[\\p{Script=Hiragana}\\p{Script=Katakana}\\p{Script=Han}。、]";
    const lineBreakPattern = new RegExp(`${japaneseCharacter}\\n\\s*${japaneseCharacter}`, "u");
    for (const { url, html } of pages.filter((page) => getLanguage(page) === "ja")) {
      const prose = html.replaceAll(/<(pre|code|textarea)\b[\s\S]*?<\/\1>/g, "");
      expect(prose.match(lineBreakPattern)?.[0], url).toBeUndefined();
      expect(prose.match(/\*\*/)?.[0], `${url} shows its Markdown`).toBeUndefined();
    }
  });

  test("stay within their size budget, including what they load on demand", () => {
    const sizes = measurePageSizes(dist, base, pages);
    expect(sizes.pages).toHaveLength(pages.length);
    expect(findExceededBudgets(sizes)).toEqual([]);
  });

  test.each([
    ["admission/escrow", "on its page", true],
    ["admission/throughput", "behind a link to the manifest", false],
  ])("name every input of %s, with the digests %s", (id, _, showsDigests) => {
    const inputs = manifest.runs.find((run) => run.id === id)?.materials ?? [];
    const html = readSiteFile(`en/runs/${id}/index.html`).toString();
    expect(inputs).not.toEqual([]);
    for (const { name, digest } of inputs) {
      expect(html.includes(name), name).toBe(true);
      if (digest !== undefined) expect(html.includes(digest.sha256), name).toBe(showsDigests);
    }
    const link = `<a href="${base}deploy-manifest.json">The manifest lists the digests`;
    expect(html.includes(link)).toBe(!showsDigests);
  });

  test("have the size of each page kind published in evidence/weights.json", () => {
    const published = JSON.parse(readSiteFile("evidence/weights.json").toString());
    const samplePages = pages.filter(isSample);
    expect(samplePages).toHaveLength(samplePagePaths.length);
    expect(published).toEqual(measurePageSizes(dist, base, samplePages));
  });

  test.each(["en", "ja"] as const)(
    "have a label in %s for each feature in the size report",
    (language) => {
      const { parts } = JSON.parse(readSiteFile("evidence/weights.json").toString());
      const partNames = Object.keys(accessibilityMessages[language].weightTable.partNames);
      expect(partNames).toEqual(parts.map(({ part }: { part: string }) => part));
    },
  );

  test("load the database from four files that are published only once", () => {
    expect([...files].filter((name) => name.startsWith("database/"))).toHaveLength(4);
    expect([...files].filter((name) => /pglite.*\.(wasm|data)$|initdb/.test(name))).toEqual([]);
  });
});

describe("the files published beside the pages", () => {
  test("every artifact has the bytes that were accepted", () => {
    for (const { id, products: outputs, byproducts: capturedStreams } of manifest.runs) {
      for (const { name, digest } of outputs) {
        expect(sha256(`artifacts/${id}/${name}`), `${id}/${name}`).toBe(digest?.sha256);
      }
      for (const { name, digest } of capturedStreams) {
        expect(sha256(`artifacts/${id}/${name}.txt`), `${id}/${name}`).toBe(digest?.sha256);
      }
    }
  });

  test("every published source is identical to the run's input", () => {
    for (const { materials: inputs } of manifest.runs.filter((run) => !run.recorded?.historical)) {
      // An input that comes from another run is not in the working tree.
      for (const { name } of inputs.filter(({ from }) => from === undefined)) {
        expect(readSiteFile(`sources/${name}`).equals(readFileSync(name)), name).toBe(true);
      }
    }
  });

  test("the checksum list agrees with the files", () => {
    const lines = readSiteFile("SHA256SUMS").toString().trimEnd().split("\n");
    for (const line of lines) {
      const [digest, name = ""] = line.split("  ");
      expect(sha256(name), name).toBe(digest);
    }
  });
});

// Such a file would differ in every other checkout. `author.site.nightly.test.ts` compares with a second build.
test("no published file names the directory in which the site was built", () => {
  const paths = ["site", "content", "artifacts", "build", "node_modules"].map((name) =>
    inRoot(name),
  );
  const namesDirectory = (name: string) => {
    const bytes = readSiteFile(name);
    return bytes.includes(root) && paths.some((each) => bytes.includes(each));
  };
  expect([...files].filter(namesDirectory)).toEqual([]);
});

function isSample({ url }: BuiltPage): boolean {
  return samplePagePaths.includes(url.slice(base.length));
}

function sha256(name: string): string {
  return createHash("sha256").update(readSiteFile(name)).digest("hex");
}

/** Returns the built file for a URL path: `en/index.html` for `/receipts/en/`. */
function toFilePath(pathname: string): string {
  const name = pathname.startsWith(base) ? pathname.slice(base.length) : `../${pathname}`;
  return name === "" || name.endsWith("/") ? path.posix.join(name, "index.html") : name;
}

function getLanguage({ url }: Pick<BuiltPage, "url">): string | undefined {
  return /^(en|ja)\//.exec(url.slice(base.length))?.[1];
}

// WebKit would evaluate the entry a second time, after which `instanceof` does not recognize the worker's own errors.
test("no script imports the entry of a worker", () => {
  const scripts = [...files].filter((name) => /^_astro\/.*\.js$/.test(name));
  const imports = scripts.flatMap((name) =>
    [...String(readSiteFile(name)).matchAll(/\b(?:from|import) ?\(?["'`](\.\/[^"'`]+)/g)].map(
      ([, target]) => `${name} imports ${target}`,
    ),
  );
  expect(imports).not.toEqual([]);
  expect(imports.filter((line) => /imports .*\.worker-/.test(line))).toEqual([]);
});

test("the style sheets have no nested rule and no light-dark(), which Safari 16.4 lacks", () => {
  const sheets = [...files].filter((name) => /^_astro\/.*\.css$/.test(name));
  expect(sheets).not.toEqual([]);
  for (const name of sheets) {
    const text = String(readSiteFile(name));
    expect(text.includes("light-dark("), name).toBe(false);
    parse(text).walkRules((rule) => {
      expect(rule.nodes.filter(({ type }) => type !== "decl").join(), name).toBe("");
    });
  }
});

test("every worker has its own content security policy, and every file keeps frame-ancestors 'none'", () => {
  const getHeaders = readHostHeaders(dist);
  const workers = [...files].filter((name) => /\.worker-[^/]+\.js$/.test(name));
  expect(workers.length).toBeGreaterThan(4);
  for (const name of workers) {
    const policies = getHeaders(`/${name}`)["content-security-policy"]?.split(", ");
    expect(policies, name).toEqual([
      "frame-ancestors 'none'",
      expect.stringMatching(/^default-src 'none'; script-src 'self'/),
    ]);
  }
  for (const name of ["en/index.html", "audit.mjs", "404.html"]) {
    expect(getHeaders(`/${name}`)["content-security-policy"]).toBe("frame-ancestors 'none'");
  }
});
