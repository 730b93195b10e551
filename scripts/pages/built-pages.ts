import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";

/** A page of a built site, with its ids and references. */
export type BuiltPage = {
  /** The URL path, including the base: `/receipts/en/audit/`. */
  readonly url: string;
  readonly html: string;
  readonly ids: readonly string[];
  /** Everything that the page refers to: links, scripts, styles, icons, as written. */
  readonly references: readonly string[];
};

/** Reads every page of a built site, sorted by file. `base` has a leading and a trailing slash. */
export function readBuiltPages(directory: string, base: string): readonly BuiltPage[] {
  return listBuiltFiles(directory)
    .filter((name) => name.endsWith(".html"))
    .map((name) => {
      const html = readFileSync(path.join(directory, name), "utf8");
      let attributes: readonly Attribute[] | undefined;
      const getAttributeValues = (attributeName: string) => {
        attributes ??= parseAttributes(html);
        return attributes.filter(({ name }) => name === attributeName).map(({ value }) => value);
      };
      let ids: readonly string[] | undefined;
      // Most callers inspect only a few pages, so a page is parsed on first use.
      return {
        url: `${base}${name.replace(/index\.html$/, "")}`,
        html,
        get ids() {
          ids ??= getAttributeValues("id");
          return ids;
        },
        get references() {
          return [
            ...getAttributeValues("href"),
            ...getAttributeValues("src"),
            ...getAttributeValues("srcset").flatMap(parseSrcset),
          ];
        },
      };
    });
}

/** Lists every file below a directory, sorted, with forward slashes. */
export function listBuiltFiles(directory: string): readonly string[] {
  return readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.relative(directory, path.join(entry.parentPath, entry.name)))
    .map((name) => name.split(path.sep).join("/"))
    .sort();
}

type Attribute = { readonly name: string; readonly value: string };

/**
 * Returns the attributes of the tags that have an id or a reference. Ignores text and scripts that resemble
 * attributes.
 */
function parseAttributes(html: string): readonly Attribute[] {
  const markup = html.replaceAll(/(<script\b[^>]*>)[\s\S]*?<\/script>/gi, "$1");
  const tags = markup.matchAll(/<[a-z][\w-]*\s((?:"[^"]*"|'[^']*'|[^'">])*)>/gi);
  return [...tags.filter(([tag]) => /(?:id|href|src|srcset)=/i.test(tag))].flatMap(
    ([, attributeText = ""]) =>
      [...attributeText.matchAll(/([^\s"'=/]+)=(?:"([^"]*)"|'([^']*)'|([^\s"'>]+))/g)].map(
        ([, name = "", doubleQuoted, singleQuoted, unquoted]) => ({
          name: name.toLowerCase(),
          value: decodeEntities(doubleQuoted ?? singleQuoted ?? unquoted ?? ""),
        }),
      ),
  );
}

function parseSrcset(srcset: string): readonly string[] {
  return srcset.split(",").map((each) => each.trim().replace(/\s.*$/, ""));
}

function decodeEntities(text: string): string {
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
