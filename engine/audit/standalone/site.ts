import { type Bytes, parseObject } from "./bytes.ts";
import { isInside, type PublishedCopy } from "./copy.ts";
import { executionName, manifestName, siteLinkName, siteLinkSchema } from "./names.ts";

// A copy can be a directory of a larger site, such as receipts/. A link file at the top of the site then names the
// directory, and the audit calls the site's other files by their path from the top, such as /index.html.

/** Opens a copy together with the site around it, given the address of either. */
export async function openSite(start: PublishedCopy): Promise<PublishedCopy> {
  if (start.site !== undefined) return start;
  const readAhead = new Map<string, Promise<Bytes | undefined>>();
  const site = await findSite({
    ...start,
    read(name) {
      const bytes = start.read(name);
      readAhead.set(name, bytes);
      return bytes;
    },
  });
  if (site !== undefined) return joinSite(site.above ?? start, site.path);
  // The audit starts with the same documents, which can be large.
  return {
    ...start,
    read(name) {
      const bytes = readAhead.get(name) ?? start.read(name);
      readAhead.delete(name);
      return bytes;
    },
  };
}

/** Returns the name by which the audit calls a file of a site whose copy is at `path`. */
export function toAuditedName(name: string, path: string): string {
  if (path === "") return name;
  return name.startsWith(`${path}/`) ? name.slice(path.length + 1) : `/${name}`;
}

/** Returns the directory that a link file names. */
export function parseSiteLink(bytes: Uint8Array | undefined): string | undefined {
  const { schema, path } = Object(bytes && parseObject(bytes));
  return schema === siteLinkSchema && typeof path === "string" && isInside(path) ? path : undefined;
}

/** Returns the path of the copy in its site, and the top of the site if that is above `start`. */
async function findSite(
  start: PublishedCopy,
): Promise<{ path: string; above?: PublishedCopy } | undefined> {
  if ((await readDocument(start, manifestName)) === undefined) {
    const path = await readSiteLink(start);
    return path === undefined ? undefined : { path };
  }
  const { path } = Object((await readDocument(start, executionName))?.["site"]);
  const above = typeof path === "string" && isInside(path) ? start.openAbove?.(path) : undefined;
  // Without the link, the directory above may have nothing to do with this copy.
  return above !== undefined && (await readSiteLink(above)) === path ? { path, above } : undefined;
}

function joinSite(top: PublishedCopy, path: string): PublishedCopy {
  const { address, list, readPage } = top;
  const fromTop = (name: string) => (name.startsWith("/") ? name.slice(1) : `${path}/${name}`);
  return {
    address,
    site: { top, path },
    read: (name) => top.read(fromTop(name)),
    ...(readPage && { readPage: (name, search) => readPage(fromTop(name), search) }),
    ...(list && { list: async () => (await list()).map((name) => toAuditedName(name, path)) }),
  };
}

/** Returns the directory that the link file of a site names, if it has one. */
export async function readSiteLink(copy: PublishedCopy): Promise<string | undefined> {
  return parseSiteLink(await tryRead(copy, siteLinkName));
}

async function readDocument(copy: PublishedCopy, name: string) {
  const bytes = await tryRead(copy, name);
  return bytes && parseObject(bytes);
}

/** Ignores errors, because some hosts answer with HTTP 403 for a missing file. The audit itself reports them. */
function tryRead(copy: PublishedCopy, name: string): Promise<Bytes | undefined> {
  return copy.read(name).catch(() => undefined);
}
