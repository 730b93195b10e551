import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";

/** A page as it lies in a built folder, with what it offers and what it asks for. */
export type MadePage = {
  /** As it is asked for, base included: `/receipts/en/audit/`. */
  readonly address: string;
  readonly html: string;
  readonly ids: readonly string[];
  /** Everything that the page refers to: links, scripts, styles, icons, as written. */
  readonly references: readonly string[];
};

/** Reads every page of a built folder, sorted by file. `base` has a slash at both ends. */
export function madePages(folder: string, base: string): readonly MadePage[] {
  return madeFiles(folder)
    .filter((name) => name.endsWith(".html"))
    .map((name) => {
      const html = readFileSync(path.join(folder, name), "utf8");
      let all: readonly Attribute[] | undefined;
      const valued = (wanted: string) => {
        all ??= attributes(html);
        return all.filter(({ name }) => name === wanted).map(({ value }) => value);
      };
      let ids: readonly string[] | undefined;
      // Most callers look into a few pages, so a page is parsed on first use.
      return {
        address: `${base}${name.replace(/index\.html$/, "")}`,
        html,
        get ids() {
          ids ??= valued("id");
          return ids;
        },
        get references() {
          return [...valued("href"), ...valued("src"), ...valued("srcset").flatMap(candidates)];
        },
      };
    });
}

/** Lists every file below a folder, sorted, with forward slashes. */
export function madeFiles(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.relative(folder, path.join(entry.parentPath, entry.name)))
    .map((name) => name.split(path.sep).join("/"))
    .sort();
}

type Attribute = { readonly name: string; readonly value: string };

/** Returns the attributes of tags with an id or a reference, and ignores text and scripts that look like some. */
function attributes(html: string): readonly Attribute[] {
  const markup = html.replaceAll(/(<script\b[^>]*>)[\s\S]*?<\/script>/gi, "$1");
  const tags = markup.matchAll(/<[a-z][\w-]*\s((?:"[^"]*"|'[^']*'|[^'">])*)>/gi);
  return [...tags.filter(([tag]) => /(?:id|href|src|srcset)=/i.test(tag))].flatMap(
    ([, inside = ""]) =>
      [...inside.matchAll(/([^\s"'=/]+)=(?:"([^"]*)"|'([^']*)'|([^\s"'>]+))/g)].map(
        ([, name = "", double, single, bare]) => ({
          name: name.toLowerCase(),
          value: decoded(double ?? single ?? bare ?? ""),
        }),
      ),
  );
}

function candidates(srcset: string): readonly string[] {
  return srcset.split(",").map((each) => each.trim().replace(/\s.*$/, ""));
}

function decoded(text: string): string {
  if (!text.includes("&")) return text;
  return text
    .replaceAll("&quot;", '"')
    .replaceAll("&#34;", '"')
    .replaceAll("&#39;", "'")
    .replaceAll("&lt;", "<")
    .replaceAll("&gt;", ">")
    .replaceAll("&amp;", "&")
    .replaceAll("&#38;", "&");
}
