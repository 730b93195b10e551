import path from "node:path";
import type { Plugin } from "vite";

const viewImport = /^import\s*\{([^}]*)\}\s*from\s*["']@receipts\/astro\/(?:yichus|evenly)["']/gm;

/** Returns a plugin that gives each view in an MDX post its file and line, which its error messages then name. */
export function locateViews(root: string): Plugin {
  const handler = async (text: string, id: string) =>
    id.endsWith(".mdx") && text.search(viewImport) !== -1
      ? { code: await addLocations(text, path.relative(root, id)), map: null }
      : undefined;
  return { name: "receipts-view-locations", enforce: "pre", transform: { order: "pre", handler } };
}

/** Adds `where` to the tags of the views that a post imports. Tags in code are examples, and stay as they are. */
export async function addLocations(text: string, file: string): Promise<string> {
  // The Markdown parser is slow to load, and many sites have no views.
  const { listCodeSpans } = await import("@receipts/formats/site/markdown-outline.ts");
  const spans = listCodeSpans(text);
  const isCode = (offset: number) =>
    spans.some(({ start, end }) => start <= offset && offset < end);
  const names = [...text.matchAll(viewImport)]
    .filter(({ index }) => !isCode(index))
    .flatMap(([, list = ""]) => list.match(/\w+(?=\s*(?:,|$))/g) ?? []);
  return text.replaceAll(/<(\w+)(?=[\s/>])/g, (tag, name: string, offset: number) => {
    if (!names.includes(name) || isCode(offset)) return tag;
    const line = text.slice(0, offset).split("\n").length;
    return `${tag} where={${JSON.stringify(`${file}:${line}`)}}`;
  });
}
