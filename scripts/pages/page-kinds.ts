import { globSync } from "node:fs";
import path from "node:path";
import { inRoot } from "../common/paths.ts";

const slugs = globSync("content/posts/en/*.mdx", { cwd: inRoot() })
  .map((file) => path.basename(file, ".mdx"))
  .sort();

/** Returns the page of a post. A site without that post gets its first one, if it has any. */
function samplePost(language: string, slug: string): readonly string[] {
  const existing = slugs.includes(slug) ? slug : slugs[0];
  return existing === undefined ? [] : [`${language}/blog/${existing}/`];
}

/** One sample page for each kind of page on the site. The measurements of a sample stand for all pages of its kind. */
export const samplePagePaths: readonly string[] = [
  ...new Set([
    "en/",
    "ja/",
    "en/blog/",
    ...samplePost("en", "the-append-only-ledger"),
    ...samplePost("ja", "why-the-watermark"),
    "en/demos/",
    "en/demos/admission/",
    "ja/demos/interleavings/",
    "en/demos/ledger-live/",
    ...samplePost("ja", "races"),
    "en/docs/race/",
    "en/notes/how-admission-decides/",
    "en/audit/",
    "en/runs/admission/escrow/",
    "en/search/",
    "en/bench/",
    "en/accessibility/",
  ]),
];
