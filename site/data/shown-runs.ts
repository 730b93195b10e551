import { getCollection } from "astro:content";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { listNamedRuns } from "@receipts/formats/site/named-runs.ts";
import { getNotePath } from "./articles.ts";
import { memoize } from "./memoize.ts";
import { readRepositoryFile } from "./repository.ts";
import { getRuns } from "./runs.ts";
import { getSlug } from "./translated-entries.ts";

// A page shows the runs that its text names. A run's `pages` adds the pages whose components load it by themselves.

const listNamed = memoize(listNamedRuns);

/** Returns the paths of the pages that show a run. A path from the manifest may be that of a deleted post. */
export async function listPagesOfRun({ id, pages }: Run): Promise<readonly string[]> {
  const naming = (await listArticles()).filter(({ runs }) => runs.has(id));
  return [...new Set([...pages, ...naming.map(({ path }) => path).sort()])];
}

/** Returns the IDs of the runs that an article names, in any language. */
export async function listRunsOfPage(page: string): Promise<readonly string[]> {
  const versions = (await listArticles()).filter(({ path }) => path === page);
  return getRuns()
    .map(({ run }) => run.id)
    .filter((id) => versions.some(({ runs }) => runs.has(id)));
}

async function listArticles() {
  const entries = [...(await getCollection("posts")), ...(await getCollection("notes"))];
  return entries.map((entry) => {
    const figures = Object.values(entry.data.figures).map((figure) => figure.replace(/#.*/s, ""));
    return {
      path: entry.collection === "posts" ? `blog/${getSlug(entry)}` : getNotePath(entry),
      runs: new Set([...listNamed(readRepositoryFile(entry.filePath ?? "") ?? ""), ...figures]),
    };
  });
}
