import { readFileSync } from "node:fs";
import path from "node:path";
import { scriptBudgets } from "@receipts/formats/site/script-budgets.ts";
// Node's zlib would give sizes that depend on the processor. These are up to 4% larger.
import { gzipSync } from "fflate";
import {
  type BuiltPage,
  listBuiltFiles,
} from "../../integrations/astro/integration/built-pages.ts";

/** The size budget of a page, in transferred bytes: gzipped for text, unchanged for fonts. */
const budget = {
  /** The HTML and style sheets needed to read the page. */
  reading: 62 * 1024,
  /** Scripts that load before any interaction. */
  scripts: 28 * 1024,
  fonts: 60 * 1024,
  fontFiles: 2,
};

/**
 * The features that load on demand. `part` is the feature's name in the report, and `script` is a substring of its
 * script's file name.
 */
const features = [
  { part: "solver", script: "solver.worker", bytesMax: scriptBudgets.solver },
  {
    part: "language for the editor",
    script: "editor.worker",
    bytesMax: scriptBudgets.editorWorker,
  },
  { part: "editor", script: "open-editor", bytesMax: scriptBudgets.editor },
  {
    part: "names in the editor",
    script: "_astro/language-features.",
    bytesMax: scriptBudgets.languageFeatures,
  },
  { part: "race", script: "play-race", bytesMax: 47_000 },
  { part: "database", script: "live-ledger.worker", folder: "database/", bytesMax: 10_000_000 },
];

type PageSize = {
  /** The URL path, without the base. */
  readonly page: string;
  /** The number of requests for the page and everything that it loads automatically. */
  readonly requests: number;
  /** The gzipped size of the HTML and the style sheets, in bytes. */
  readonly reading: number;
  readonly scripts: number;
  readonly fonts: number;
  readonly fontFiles: number;
};

type FeatureSize = { readonly part: string; readonly bytes: number; readonly bytesMax: number };

/** The format of `evidence/weights.json`, which each build computes from its files, separately from the runs. */
export type PageSizeReport = {
  readonly schema: "receipts.weights/1";
  readonly budget: typeof budget;
  readonly pages: readonly PageSize[];
  /** The sizes of the features that load on demand. */
  readonly parts: readonly FeatureSize[];
};

/** Measures the pages of a built site as they load, before any interaction. `base` has a leading and a trailing slash. */
export function measurePageSizes(
  directory: string,
  base: string,
  pages: readonly BuiltPage[],
): PageSizeReport {
  const names = listBuiltFiles(directory);
  const files = openSiteFiles(directory);
  return {
    schema: "receipts.weights/1",
    budget,
    pages: pages.map((page) => measurePage(page, base, files)),
    parts: features.map(({ part, script, folder: dataDirectory, bytesMax }) => {
      const scripts = names.filter((name) => name.includes(script) && name.endsWith(".js"));
      const dataFiles =
        dataDirectory === undefined ? [] : names.filter((name) => name.startsWith(dataDirectory));
      if (scripts.length !== 1) throw new Error(`${scripts.length} scripts are called ${script}`);
      // The files in the data directory are already compressed.
      const bytes = files.gzipBytes(files.listImportsOnDemand(scripts)) + files.bytes(dataFiles);
      return { part, bytes, bytesMax };
    }),
  };
}

/** Returns a message for each exceeded budget. */
export function findExceededBudgets({ pages, parts }: PageSizeReport): readonly string[] {
  const kinds = ["reading", "scripts", "fonts", "fontFiles"] as const;
  return [
    ...pages.flatMap((page) =>
      kinds.flatMap((kind) =>
        page[kind] > budget[kind]
          ? [`${page.page}: ${kind} ${page[kind]} exceeds the budget of ${budget[kind]}`]
          : [],
      ),
    ),
    ...parts.flatMap(({ part, bytes, bytesMax }) =>
      bytes > bytesMax ? [`${part}: ${bytes} bytes exceeds the budget of ${bytesMax}`] : [],
    ),
  ];
}

function measurePage(
  { url, html, references }: BuiltPage,
  base: string,
  files: SiteFiles,
): PageSize {
  const loaded = references.map((it) => it.replace(/[?#].*/, "").slice(base.length));
  const withExtension = (extension: string) => [
    ...new Set(loaded.filter((name) => name.endsWith(extension))),
  ];
  const styles = withExtension(".css");
  const scripts = files.listStaticImports(withExtension(".js"));
  const fonts = withExtension(".woff2");
  return {
    page: url.slice(base.length),
    requests: 1 + styles.length + scripts.length + fonts.length,
    reading: gzipSync(Buffer.from(html)).length + files.gzipBytes(styles),
    scripts: files.gzipBytes(scripts),
    fonts: files.bytes(fonts),
    fontFiles: fonts.length,
  };
}

type SiteFiles = ReturnType<typeof openSiteFiles>;

/** Opens a built site. Each file is compressed only once, since pages share them. */
function openSiteFiles(directory: string) {
  const sizes = new Map<string, number>();
  const read = (name: string) => readFileSync(path.join(directory, name));
  const getGzipSize = (name: string): number => {
    const size = sizes.get(name) ?? gzipSync(read(name)).length;
    sizes.set(name, size);
    return size;
  };
  const sum = (names: readonly string[], size: (name: string) => number) =>
    names.reduce((total, name) => total + size(name), 0);
  const findImports = (name: string, pattern: RegExp): readonly string[] =>
    [...read(name).toString().matchAll(pattern)].map(([, file = ""]) =>
      path.posix.join(path.posix.dirname(name), file),
    );
  /** Returns the scripts and everything that they import statically. */
  const listStaticImports = (scripts: readonly string[]): readonly string[] => {
    const scriptSet = new Set(scripts);
    // The loop also visits the entries that it adds.
    for (const script of scriptSet) {
      const imported = findImports(script, /\b(?:import|from)\s*["'`]\.\/([^"'`]+)["'`]/g);
      for (const name of imported) scriptSet.add(name);
    }
    return [...scriptSet];
  };
  return {
    bytes: (names: readonly string[]) => sum(names, (name) => read(name).length),
    gzipBytes: (names: readonly string[]) => sum(names, getGzipSize),
    listStaticImports,
    /** Returns the scripts with their static imports, plus the largest dynamic import and its static imports. */
    listImportsOnDemand: (scripts: readonly string[]): readonly string[] => {
      const eagerScripts = listStaticImports(scripts);
      const candidateSets = eagerScripts
        .flatMap((name) => findImports(name, /\bimport\(\s*["'`]\.\/([^"'`]+\.js)["'`]/g))
        .map((name) => listStaticImports([...eagerScripts, name]))
        .sort((a, b) => sum(b, getGzipSize) - sum(a, getGzipSize));
      return candidateSets[0] ?? eagerScripts;
    },
  };
}
