import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import querystring from "node:querystring";
import { getAttribute, tokenizeHtml } from "receipts/audit/standalone/html.ts";
import type { Settings } from "./settings.ts";

/** Further addresses are only counted. */
const addressesMax = 10;

/** Returns a warning about the addresses in the built pages that name a file of the build, but lack the base path. */
export function formatRootAddressWarning(
  directory: string,
  { base, path: top }: Pick<Settings, "base" | "path">,
): string | undefined {
  if (base === "/") return undefined;
  const names = readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.relative(directory, path.join(entry.parentPath, entry.name)))
    .map((name) => `/${name.split(path.sep).join("/")}`);
  const files = new Set(names);
  const isFile = (name: string) =>
    [name, `${name}.html`, path.posix.join(name, "index.html")].some((each) => files.has(each));
  // With the base path `/posts/`, the address `/posts/primes/` only seems to have it.
  const hasBase = (name: string) =>
    `${name}/`.startsWith(base) && isFile(name.slice(base.length - 1) || "/");
  const isResult = (name: string) =>
    ["artifacts", "sources"].some((each) => name.startsWith(path.posix.join("/", top, each, "/")));
  const pagesByAddress = new Map<string, Set<string>>();
  for (const page of names.filter((name) => name.endsWith(".html") && !isResult(name)).sort()) {
    for (const address of listRootAddresses(readFileSync(path.join(directory, page), "utf8"))) {
      if (!isFile(address) || hasBase(address)) continue;
      pagesByAddress.set(address, (pagesByAddress.get(address) ?? new Set<string>()).add(page));
    }
  }
  if (pagesByAddress.size === 0) return undefined;
  const lines = [...pagesByAddress].map(([address, [first = "", ...others]]) => {
    const more = others.length > 0 ? ` and ${others.length} more` : "";
    return `  ${address} in ${first.slice(1)}${more}`;
  });
  return [
    `These addresses lack the base path, so they lead outside the deployed site. Start them with ${base}, or make them relative:`,
    ...lines.slice(0, addressesMax),
    ...(lines.length > addressesMax ? [`  and ${lines.length - addressesMax} more`] : []),
  ].join("\n");
}

/** Returns the decoded paths of a page's addresses that start with one slash. */
function listRootAddresses(html: string): readonly string[] {
  return tokenizeHtml(html)
    .flatMap((token) =>
      token.kind === "tag"
        ? [
            ...["href", "src", "poster"].map((name) => getAttribute(token, name) ?? ""),
            ...(getAttribute(token, "srcset") ?? "").split(/,?\s+/),
          ]
        : [],
    )
    .filter((address) => /^\/(?!\/)/.test(address))
    .map((address) => querystring.unescape(address.replace(/[?#].*/s, "")));
}
