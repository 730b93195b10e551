import { createProblem } from "../published-copy.ts";
import { errorPage, unknownAddress } from "../standalone/check-addresses.ts";
import { attestations } from "../standalone/check-files.ts";
import { readEach, readOrReport } from "../standalone/copy.ts";
import { isHtml } from "../standalone/find-figures.ts";
import { getAttribute, tokenizeHtml } from "../standalone/html.ts";
import type { Problem } from "../standalone/index.ts";
import { toAuditedName } from "../standalone/site.ts";
import type { AddressResponse, DigestedCopy } from "./digested-copy.ts";
import { buildRecords, type Rebuild, toPath } from "./rebuild.ts";

type Host = {
  /** The digests of the rebuild's files, by their path from the top. */
  readonly files: ReadonlyMap<string, string>;
  readonly digests: ReadonlySet<string>;
  readonly links: ReadonlySet<string>;
  /** The digest of the page that the host serves at an unknown address, if it serves one. */
  readonly fallback: string | undefined;
  /** Reports an error, and then returns undefined. */
  readonly read: (address: string) => Promise<AddressResponse | undefined>;
};

/**
 * Requests the addresses that readers open: that of each page, such as `a/` for `a/index.html`, and each link within
 * the site. An intact file proves nothing if the host answers there with another page.
 */
export async function compareAddresses(
  copy: DigestedCopy,
  rebuild: Rebuild,
  problems: Problem[],
): Promise<void> {
  const { readAddress } = copy;
  if (readAddress === undefined) return;
  const files = new Map([...rebuild.digests].map(([name, sum]) => [toPath(name, rebuild), sum]));
  const toName = (file: string) => toAuditedName(file, rebuild.copy.site?.path ?? "");
  const host: Host = {
    files,
    digests: new Set(files.values()),
    links: await listLinks(copy.address, rebuild),
    fallback: (await readAddress(unknownAddress).catch(() => undefined))?.digest,
    read: (address) => readOrReport({ read: readAddress }, address, { problems }),
  };
  const pages = [...files.keys()].filter(
    (file) => isHtml(file) && !errorPage.test(file) && !rebuild.record.unserved.has(toName(file)),
  );
  const addresses = new Set([
    ...pages.map((file) => file.replace(/(?<=^|\/)index\.html$|\.html$/, "")),
    ...host.links,
  ]);
  const reported = new Set(problems.map(({ name }) => name));
  await readEach([...addresses], async (address) => {
    const name = toName(address);
    if (files.has(address) || buildRecords.includes(name) || attestations.test(name)) return;
    if (listPagesAt(address, host).some((page) => reported.has(toName(page)))) return;
    const problem = await compareAddress(address, host);
    if (problem !== undefined) problems.push({ ...problem, name: toName(problem.name) });
  });
}

/** Returns the pages of the rebuild that a host may serve at an address. */
function listPagesAt(address: string, { files }: Host): string[] {
  const stem = address.replace(/\/$/, "");
  const candidates = stem === "" ? ["index.html"] : [`${stem}/index.html`, `${stem}.html`];
  return candidates.filter((file) => files.has(file));
}

async function compareAddress(address: string, host: Host): Promise<Problem | undefined> {
  const response = await host.read(address);
  if (response === undefined || isPageAt(address, response.digest, host)) return undefined;
  const { digest, obstacle } = response;
  const isForeign = digest !== undefined && !host.digests.has(digest);
  const [page] = listPagesAt(address, host);
  const shown = address || "/";
  if (page === undefined) {
    const message = `A page links to ${shown}, where the host serves a file that is not in the rebuild.`;
    return isForeign ? createProblem("extra", address, message) : undefined;
  }
  if (obstacle === undefined && (isForeign || digest !== host.fallback)) {
    const message = `The host serves another page than the rebuild's ${page} at ${shown}.`;
    return createProblem("changed", page, message);
  }
  if (!isForeign && !(await isInUse(address, host))) return undefined;
  const message = `${page} could not be compared at its address ${shown}, where the host ${obstacle ?? "serves its fallback page"}.`;
  return createProblem("could not check", page, message);
}

function isPageAt(address: string, digest: string | undefined, host: Host): boolean {
  return listPagesAt(address, host).some((page) => host.files.get(page) === digest);
}

/** Returns whether readers need an address. A host need not serve `a` for `a.html`, or `a/` if it serves `a`. */
async function isInUse(address: string, host: Host): Promise<boolean> {
  if (address === "" || host.links.has(address)) return true;
  if (!address.endsWith("/")) return false;
  return !isPageAt(address, (await host.read(address.slice(0, -1)))?.digest, host);
}

/** Returns the targets of the rebuild's links within the site at `base`, as paths from its top. */
async function listLinks(base: string, rebuild: Rebuild): Promise<ReadonlySet<string>> {
  const top = new URL(base);
  const origins = [top.origin, rebuild.record.facts.address];
  const links = new Set<string>();
  for (const name of [...rebuild.digests.keys()].filter(isHtml)) {
    const page = new URL(`./${toPath(name, rebuild)}`, top);
    for (const token of tokenizeHtml(new TextDecoder().decode(await rebuild.copy.read(name)))) {
      if (token.kind !== "tag") continue;
      const target = getAttribute(token, "href") ?? getAttribute(token, "src");
      // A link within a page has the address at which the page was opened.
      const url = target && !/^[#?]/.test(target) ? URL.parse(target, page.href) : null;
      if (url !== null && origins.includes(url.origin) && url.pathname.startsWith(top.pathname))
        links.add(decodePath(url.pathname.slice(top.pathname.length)));
    }
  }
  return links;
}

function decodePath(path: string): string {
  try {
    return decodeURIComponent(path);
  } catch {
    return path;
  }
}
