import { globSync, readFileSync } from "node:fs";
import path from "node:path";
import { parseOutline, resolveLinkTarget } from "@receipts/formats/site/markdown-outline.ts";

/** Matches the source of a post, to which a manual links, or its page, to which an article links. */
const postPattern = /^content\/posts\/[^/]+\/([^/]+)\.mdx$|^[^/]+\/blog\/([^/]+)\/?$/;

/** Returns a message, with file and line, for each link in an article or a manual to a post that does not exist. */
export function findLinksToMissingPosts(root: string): readonly string[] {
  const list = (pattern: string) => globSync(pattern, { cwd: root }).sort();
  const slugs = list("content/posts/*/*.mdx").map((file) => path.basename(file, ".mdx"));
  return list("{content/{posts,notes}/*/*.mdx,docs/**/*.md,*.md}").flatMap((file) => {
    const text = readFileSync(path.join(root, file), "utf8");
    if (file.endsWith(".md") && !text.includes("content/posts/")) return [];
    // The links of an article are relative to its page.
    const page = file.replace(
      /^content\/(\w+)\/(.+)\/(.+)\.mdx$/,
      (_, kind, language, slug) => `${language}/${kind === "posts" ? "blog" : kind}/${slug}/`,
    );
    return parseOutline(text).links.flatMap(({ url, start }) => {
      const [, source, slug = source] =
        postPattern.exec(resolveLinkTarget(page, url)?.file ?? "") ?? [];
      if (slug === undefined || slugs.includes(slug)) return [];
      const line = text.slice(0, start).split("\n").length;
      return `${file}:${line}: the post ${slug} does not exist. Remove or change the link to ${url}.`;
    });
  });
}
