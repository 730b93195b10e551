import path from "node:path";
import querystring from "node:querystring";
import { listBuiltFiles, readBuiltPages } from "./built-pages.ts";
import type { Settings } from "./settings.ts";

/** Further addresses are only counted. */
const addressesMax = 10;

/** Returns a warning about the addresses in the built pages that name a file of the build, but lack the base path. */
export function formatRootAddressWarning(
  directory: string,
  { base, path: top }: Pick<Settings, "base" | "path">,
): string | undefined {
  if (base === "/") return undefined;
  const files = new Set(listBuiltFiles(directory).map((name) => `/${name}`));
  const isFile = (name: string) =>
    [name, `${name}.html`, path.posix.join(name, "index.html")].some((each) => files.has(each));
  // With the base path `/posts/`, the address `/posts/primes/` only seems to have it.
  const hasBase = (name: string) =>
    `${name}/`.startsWith(base) && isFile(name.slice(base.length - 1) || "/");
  const isResult = (name: string) =>
    ["artifacts", "sources"].some((each) => name.startsWith(path.posix.join("/", top, each, "/")));
  const pagesByAddress = new Map<string, Set<string>>();
  for (const built of readBuiltPages(directory, base)) {
    const page = `/${built.name}`;
    for (const address of isResult(page) ? [] : listRootAddresses(built.references)) {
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

/** Returns the decoded paths of the addresses that start with one slash. */
function listRootAddresses(references: readonly string[]): readonly string[] {
  return references
    .filter((address) => /^\/(?!\/)/.test(address))
    .map((address) => querystring.unescape(address.replace(/[?#].*/s, "")));
}
