import { build } from "astro:config/client";
import { getCollection } from "astro:content";

export const blog = {
  title: "Working notes",
  description: "Small experiments, each with the commands behind its numbers.",
  language: "en",
};

/** GitHub Pages serves a site below the name of its repository, so every link starts with this path. */
export const base = import.meta.env.BASE_URL.replace(/\/?$/, "/");

/** Returns the address of a page, such as `about`, in the site's `build.format`. */
export function getPagePath(page) {
  return `${base}${page}${build.format === "directory" ? "/" : ".html"}`;
}

/** Lists the posts, newest first. Only `npm run dev` includes drafts. */
export async function listPosts() {
  const posts = await getCollection("posts");
  return posts.sort((a, b) => b.data.date - a.data.date || (a.id < b.id ? -1 : 1));
}

/** Throws if a `.md` post uses a component, which a browser would take for an unknown tag and not show. */
export function checkComponents({ filePath, rendered }, names) {
  const prose = rendered?.html.replace(/<code\b.*?<\/code>|<!--.*?-->/gs, "") ?? "";
  // Markdown escapes a tag that is not valid HTML, such as one with a list in braces.
  const [, name] = new RegExp(`(?:<|&lt;)(${names.join("|")})[\\s/]`).exec(prose) ?? [];
  if (name === undefined) return;
  throw new Error(`${filePath}: <${name}> works only in MDX. Rename the file to ${filePath}x.`);
}

export function getPostPath({ id }) {
  return getPagePath(`posts/${id}`);
}
