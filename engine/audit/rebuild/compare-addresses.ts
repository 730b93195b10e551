import { createProblem } from "../published-copy.ts";
import { errorPage, unknownAddress } from "../standalone/check-addresses.ts";
import { readEach, readOrReport } from "../standalone/copy.ts";
import { isHtml } from "../standalone/find-figures.ts";
import type { AuditReport, Problem } from "../standalone/index.ts";
import { formatNames } from "../standalone/names.ts";
import { toAuditedName } from "../standalone/site.ts";
import type { AddressResponse, DigestedCopy } from "./digested-copy.ts";
import { type Link, listLinks } from "./links.ts";
import { isBuildRecord, type Rebuild, toPath } from "./rebuild.ts";

type Host = {
  /** The digests of the rebuild's files, by their path from the top. */
  readonly files: ReadonlyMap<string, string>;
  readonly digests: ReadonlySet<string>;
  /** The answer at an address that does not exist. */
  readonly unknown: AddressResponse | undefined;
  /** Reports an error, and then returns undefined. */
  readonly read: (address: string, search?: string) => Promise<AddressResponse | undefined>;
};

/**
 * Requests the addresses that readers open: that of each page, such as `a/` for `a/index.html`, and each link within
 * the site. An intact file proves nothing if the host answers there with another page. `allowedLinks` are the addresses
 * at which the reviewer expects something that is not part of the site.
 */
export async function compareAddresses(
  copy: DigestedCopy,
  rebuild: Rebuild,
  allowedLinks: readonly string[],
  { problems, notChecked }: Pick<AuditReport, "problems" | "notChecked">,
): Promise<void> {
  const { readAddress } = copy;
  if (readAddress === undefined) return;
  const files = new Map([...rebuild.digests].map(([name, sum]) => [toPath(name, rebuild), sum]));
  const toName = (file: string) => toAuditedName(file, rebuild.copy.site?.path ?? "");
  const host: Host = {
    files,
    digests: new Set(files.values()),
    unknown: await readAddress(unknownAddress).catch(() => undefined),
    read: (address, search = "") =>
      readOrReport({ read: () => readAddress(address, search) }, address + search, { problems }),
  };
  const links = await listLinks(copy.address, rebuild);
  const linked = new Set(links.flatMap(({ address, search }) => (search ? [] : address)));
  const unlinked = [...files.keys()]
    .filter(
      (file) => isHtml(file) && !errorPage.test(file) && !rebuild.record.unserved.has(toName(file)),
    )
    .map((file) => file.replace(/(?<=^|\/)index\.html$|\.html$/, ""))
    .filter((address) => !linked.has(address));
  const targets: Link[] = [
    ...links,
    ...[...new Set(unlinked)].map((address) => ({ address, search: "" })),
  ];
  const reported = new Set(problems.map(({ name }) => name));
  const dead: string[] = [];
  const allowed = new Set<string>();
  const isSettled = ({ address, search }: Link) => {
    if (files.has(address) && search === "") return true;
    const pages = listPagesAt(address, host);
    const candidates = pages.length > 0 ? pages : listCandidates(address);
    return candidates.some((file) => reported.has(toName(file)));
  };
  const isRecord = ({ address }: Link) => isBuildRecord(toName(address), rebuild);
  // The report names the records that were found.
  for (const { address } of targets.filter(isRecord))
    await copy.readDigest(toName(address)).catch(() => undefined);
  const open = targets.filter((link) => !isRecord(link) && !isSettled(link));
  await readEach(open, async (link) => {
    const found = await compareAddress(link, host);
    const shown = link.address || "/";
    if (found === "dead") dead.push(`${shown}${link.search} in ${link.page}`);
    else if (found?.kind === "extra" && allowedLinks.includes(shown)) allowed.add(shown);
    else if (found !== undefined) problems.push({ ...found, name: toName(found.name) });
  });
  const lists = [
    ["Dead links to pages of the rebuild, at which the host returns HTTP 404", dead],
    ["Addresses outside the rebuild that you allowed with --allow-link", [...allowed]],
    [
      "--allow-link had no effect on these addresses, which are not links to an extra file",
      allowedLinks.filter((address) => !allowed.has(address)),
    ],
  ] as const;
  for (const [subject, names] of lists) {
    if (names.length > 0)
      notChecked.push({ gap: "addresses", sentence: `${subject}: ${formatNames(names)}.` });
  }
}

/** Returns the files that a host may serve at an address. */
function listCandidates(address: string): string[] {
  const stem = address.replace(/\/$/, "");
  return stem === "" ? ["index.html"] : [address, `${stem}/index.html`, `${stem}.html`];
}

/** Returns those of the files that the rebuild has. */
function listPagesAt(address: string, { files }: Host): string[] {
  return files.has(address) ? [address] : listCandidates(address).filter((file) => files.has(file));
}

async function compareAddress(link: Link, host: Host): Promise<Problem | "dead" | undefined> {
  const { address, search } = link;
  const response = await host.read(address, search);
  if (response === undefined || isPageAt(address, response.digest, host)) return undefined;
  const { digest, obstacle } = response;
  const isForeign = digest !== undefined && !host.digests.has(digest);
  const [page] = listPagesAt(address, host);
  const shown = (address || "/") + search;
  if (page === undefined) {
    const message = `${link.page} links to ${shown}, where the host serves a file that is not in the rebuild. If you know that it is not part of this site, pass --allow-link ${JSON.stringify(address || "/")}.`;
    return isForeign ? createProblem("extra", address, message) : undefined;
  }
  if (obstacle === undefined && (isForeign || digest !== host.unknown?.digest)) {
    const message = `The host serves another page than the rebuild's ${page} at ${shown}.`;
    return createProblem("changed", page, message);
  }
  if (!isForeign && !(await isInUse(link, host))) return undefined;
  if (isDeadLink(address, page, response, host)) return "dead";
  const message = `${page} could not be compared at its address ${shown}, where the host ${obstacle ?? "serves its fallback page"}.`;
  return createProblem("could not check", page, message);
}

/**
 * Returns whether HTTP 404 means that a link is misspelled for this host. Every host serves a file under its name, and
 * `a/index.html` at `a/`. Many serve `a.html` at `a`, so the error page there must be the host's usual one.
 */
function isDeadLink(
  address: string,
  page: string,
  { errorDigest }: AddressResponse,
  host: Host,
): boolean {
  if (errorDigest === undefined || page === address || page === `${address}index.html`)
    return false;
  return page !== `${address}.html` || errorDigest === host.unknown?.errorDigest;
}

function isPageAt(address: string, digest: string | undefined, host: Host): boolean {
  return listPagesAt(address, host).some((page) => host.files.get(page) === digest);
}

/** Returns whether readers need an address. A host need not serve `a` for `a.html`, or `a/` if it serves `a`. */
async function isInUse({ address, page }: Link, host: Host): Promise<boolean> {
  if (address === "" || page !== undefined) return true;
  if (!address.endsWith("/")) return false;
  return !isPageAt(address, (await host.read(address.slice(0, -1)))?.digest, host);
}
