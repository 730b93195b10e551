import { appendFileSync, cpSync } from "node:fs";
import { expect } from "vitest";
import { readTree, scratchDirectory } from "./fixture-files.ts";
import { forgePage, listResults } from "./project-site.ts";
import type { RestoredProject } from "./restored-project.ts";

type BuiltSite = RestoredProject & {
  readonly site: string;
  readonly files: Readonly<Record<string, string>>;
};

/** How a release's project is built with the current packages, and what its pages must show. */
export type StoredSite = {
  readonly release: string;
  /** The path of the site's URL. Defaults to `/blog/`. */
  readonly base?: string;
  /** Whether its stored workflows build it in a fresh clone, instead of `astro build` in place. */
  readonly usesWorkflows?: boolean;
  /** The posts whose figures, tables and listings must have the same text as in the published copy. */
  readonly posts?: readonly string[];
  /** The number of figures that an audit checks, if it differs from that of the published copy. */
  readonly figures?: number;
  readonly prepare?: (project: RestoredProject) => void;
  /** Checks what was new in the release. */
  readonly check?: (built: BuiltSite) => void;
};

/** The releases whose project has an Astro site. The oldest comes first. */
export const storedSites: readonly StoredSite[] = [
  {
    release: "0.6.0",
    base: "/rides/",
    usesWorkflows: true,
    check: ({ files, inProject }) => {
      const listPages = (tree: object) =>
        Object.keys(tree).filter((name) => name.endsWith("index.html"));
      expect(listPages(files).sort()).toEqual(
        [
          ...listPages(readTree(inProject("../published"))),
          "receipts/build-record/index.html",
        ].sort(),
      );
    },
  },
  { release: "0.7.0", usesWorkflows: true },
  {
    release: "0.8.0",
    usesWorkflows: true,
    posts: ["components"],
    check: ({ site, receipts }) => {
      expect(listResults(site, "components")).toHaveLength(13);
      const copy = scratchDirectory();
      cpSync(site, copy, { recursive: true });
      forgePage(copy, "posts/components/index.html", "people live there", "people work there");
      const { rebuild } = JSON.parse(receipts(`audit ${copy} --against ${site} --format json`, 1));
      expect(rebuild).toMatchObject({ differing: 1, reproduced: 1, hints: [] });
    },
  },
  {
    release: "0.9.0",
    usesWorkflows: true,
    posts: ["components"],
    check: ({ site, files }) => {
      expect(listResults(site, "components")).toHaveLength(5);
      // A recorded run writes this post, and git ignores it.
      expect(files["posts/notebook/index.html"]).toContain("It has 4711 rows.");
      expect(files["sitemap-0.xml"]).toContain("/blog/posts/notebook/");
      const post = files["posts/components/index.html"];
      expect(post?.match(/<a [^>]*receipts-recorded-figure[^>]* data-recorded=/g)).toHaveLength(3);
      expect(post).toContain('class="receipts-baseline"');
      expect(post).toContain('<a href="/blog/posts/notebook/"');
      expect(post).toContain('<img src="/blog/favicon.svg"');
    },
  },
  {
    release: "0.10.0",
    // The published copy also marks four cells of its tables.
    figures: 8,
    check: ({ site, files }) => {
      expect(listResults(site, "trees")).toEqual([
        "717",
        "405",
        "53",
        "58.25",
        "name|value|spring|41|autumn|53|",
        "name|value|north|67|south|79|",
        "runner|seconds|Bea|58.25|",
      ]);
      const post = files["posts/trees/index.html"] ?? "";
      expect(post).toMatch(/<receipts-rerun .*<textarea[^>]*>\s*oak,312/s);
      expect(Object.keys(files)).toContain(/_astro\/rerun-frame-\w+\.html/.exec(post)?.[0]);
    },
  },
  {
    release: "0.11.0",
    posts: ["bees"],
    check: ({ site, files }) => {
      expect(listResults(site, "bees")).toEqual(expect.arrayContaining(["523", "417", "859"]));
      const post = files["posts/bees/index.html"];
      expect(post).toMatch(/<receipts-rerun .*<textarea/s);
      expect(post).not.toMatch(/DictReader|unseen output/);
    },
  },
  {
    release: "0.12.0",
    posts: ["birds", "eggs", "nests", "rings"],
    // A post may declare any name.
    prepare: ({ inProject }) =>
      appendFileSync(inProject("src/posts/birds.mdx"), "\nexport const receiptsShownCells = [];\n"),
    check: ({ site, files }) => {
      for (const post of ["birds", "eggs", "nests", "rings"])
        expect(files[`posts/${post}/index.html`]).not.toMatch(
          /DictReader|_repr_latex_|unseen output/,
        );
      expect(listResults(site, "birds")).toContain("9,451");
      expect(files["posts/eggs/index.html"]).toMatch(/alt="A rising line\.".*Eggs: by year/s);
    },
  },
  {
    release: "0.13.0",
    posts: ["rain", "shop", "tea"],
    check: ({ files }) =>
      expect(files["posts/tea/index.html"]).toMatch(
        /\{20, 40\}.*alt="A round cup".*<summary[^>]*>Sums: by year/s,
      ),
  },
  {
    release: "0.14.0",
    check: ({ files }) => {
      expect(readPost(files, "honey")).toMatch(
        /January 2, 2027 A shelf was missing\.431 → 446.*One hive was missing\.412 → 431.*173 → 195/,
      );
      expect(readPost(files, "swarms")).toMatch(/June was missing\..*537.*→.*549/);
      // No note shows these corrected values.
      expect(readPost(files, "honey")).not.toMatch(/\b(?:268|7,?351)\b/);
      expect(Object.keys(files).join()).not.toContain(".corrections.json");
      expect(files["record/index.html"]).not.toContain('data-record="diff.json"');
    },
  },
  {
    release: "0.15.0",
    posts: ["ferries", "tides"],
    check: ({ files }) => {
      expect(files["posts/ferries/index.html"]).toMatch(/<a href="#[^"]*"[^>]*>All 647 riders</);
      // The options of three cells hide an output, a notice and the code.
      expect(readPost(files, "ferries")).not.toMatch(/4471|5582|gset/);
    },
  },
];

function readPost(files: BuiltSite["files"], name: string): string | undefined {
  return files[`posts/${name}/index.html`]?.replace(/<[^>]*>/g, "");
}
