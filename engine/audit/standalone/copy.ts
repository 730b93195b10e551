import { sha256Hex } from "@receipts/formats/text/digest.ts";
import { type Backoff, createBackoff, printPause } from "./backoff.ts";
import type { Bytes } from "./bytes.ts";
import { type Download, download } from "./download.ts";
import { isGeneratorDotfile, isHostConfiguration } from "./names.ts";
import type { AuditReport } from "./report.ts";

/** A host may answer a burst of requests with HTTP 429. */
const readsAtOnce = 8;

/** `obstacle` says why the response need not be the page, such as "redirects elsewhere". `errorPage` is the body of an HTTP 404. */
type PageResponse = { bytes?: Bytes; obstacle?: string; errorPage?: Bytes };

/** Read access to a published copy, in a directory or at a URL. */
export type PublishedCopy = {
  address: string;
  /** Returns `undefined` for a file that does not exist. Throws when that cannot be determined. */
  read: (name: string) => Promise<Bytes | undefined>;
  /** Reads the address of a page, such as `a/`. `search` is a query string with its question mark. */
  readPage?: (address: string, search?: string) => Promise<PageResponse>;
  /** Lists every file by its path, with forward slashes. A URL has no listing. */
  list?: () => Promise<readonly string[]>;
  /** Opens the directory in which this one is at `path`, if its address ends with that path. */
  openAbove?: (path: string) => PublishedCopy | undefined;
  /** The site in which this copy is the directory `path`. A name with a leading slash is then a file of the site. */
  site?: { top: PublishedCopy; path: string };
};

/** Opens a copy in a directory. Node only. */
export async function folderPlace(directory: string): Promise<PublishedCopy> {
  return openDirectory(directory, await import("node:fs/promises"), await import("node:path"));
}

function openDirectory(
  directory: string,
  files: typeof import("node:fs/promises"),
  paths: Pick<typeof import("node:path"), "join" | "relative">,
): PublishedCopy {
  const { readdir, readFile } = files;
  const list = async (below: string): Promise<string[]> => {
    const entries = await readdir(`${directory}/${below}`, { withFileTypes: true });
    const names = await Promise.all(
      entries.map((entry) => {
        const name = `${below}${entry.name}`;
        return entry.isDirectory() ? list(`${name}/`) : [name];
      }),
    );
    return names.flat().sort();
  };
  return {
    address: directory,
    list: () => list(""),
    openAbove(path) {
      const top = paths.join(directory, path.replaceAll(/[^/]+/g, ".."));
      return paths.relative(top, directory) === paths.join(path)
        ? openDirectory(top, files, paths)
        : undefined;
    },
    async read(name) {
      try {
        return new Uint8Array(await readFile(`${directory}/${name}`));
      } catch (error) {
        if (["ENOENT", "ENOTDIR", "EISDIR"].includes(Object(error).code)) return undefined;
        throw error;
      }
    },
  };
}

/**
 * Opens a copy at a URL, bypassing the browser's cache. `abortSignal` aborts all further reads, and `query` is
 * appended to the URL of each file. `onPause` is called whenever all reads pause after HTTP 429.
 */
export function addressPlace(
  address: string,
  abortSignal?: AbortSignal,
  query = "",
  onPause = printPause,
): PublishedCopy {
  return openAddress(address, abortSignal, query, createBackoff(onPause, abortSignal));
}

function openAddress(
  address: string,
  abortSignal: AbortSignal | undefined,
  query: string,
  backoff: Backoff,
): PublishedCopy {
  const base = address.endsWith("/") ? address : `${address}/`;
  const request = (path: string, search = "") =>
    download(
      new URL(`./${path}${search}${search ? query.replace("?", "&") : query}`, base),
      backoff,
      abortSignal,
    );
  /** Some hosts refuse a file that they do not serve, and others answer with the home page. */
  const isDeclined = async ({ status, bytes }: Download) => {
    if (status !== 200 || !new TextDecoder().decode(bytes).includes("<")) return status === 403;
    return (await sha256Hex(bytes)) === (await sha256Hex((await request("index.html")).bytes));
  };
  return {
    address: base,
    openAbove(path) {
      const top = new URL(path.replaceAll(/[^/]+/g, ".."), base).href;
      return new URL(base).pathname.endsWith(`/${path}/`)
        ? openAddress(top, abortSignal, query, backoff)
        : undefined;
    },
    async read(name) {
      const [usual, ...others] = listSpellings(name);
      const response = await request(usual);
      const isForHost = isHostConfiguration(name) || isGeneratorDotfile(name);
      if (isForHost && !name.endsWith(".html") && (await isDeclined(response))) return undefined;
      for (const path of [403, 404].includes(response.status) ? others : []) {
        const other = await request(path);
        // A redirect leads to a page of that name, or to an error page.
        if (other.status === 200 && !other.redirected) return other.bytes;
      }
      return getBody(response);
    },
    async readPage(name, search) {
      const [path] = listSpellings(name);
      const response = await request(path, search);
      const { status } = response;
      const asked = new URL(`./${path}`, base).pathname;
      // A host may drop the final slash. If it adds one, it serves a directory of the same name.
      const isElsewhere =
        response.redirected &&
        ![asked, asked.replace(/\/$/, "")].includes(new URL(response.url).pathname);
      const isRefused = status === 403 || (isElsewhere && status >= 300);
      const bytes = isRefused ? undefined : getBody(response);
      if (isElsewhere) return { ...(bytes && { bytes }), obstacle: "redirects elsewhere" };
      if (bytes) return { bytes };
      return {
        ...(status === 404 && { errorPage: response.bytes }),
        obstacle: `returns HTTP ${status}`,
      };
    },
  };
}

/**
 * Returns the paths under which hosts serve a file. The first is a browser's, which leaves `logo@2x.png` as it is. Amazon
 * S3 needs `+` escaped, and a host that adds a slash to every page wants one after a name such as `SHA256SUMS` too.
 */
function listSpellings(name: string): [string, ...string[]] {
  const usual = name.replaceAll(/[%?#\\\s\p{Cc}]/gu, encodeURIComponent);
  return [
    usual,
    ...(name.includes("+") ? [usual.replaceAll("+", "%2B")] : []),
    ...(/(?:^|\/)[^./]+$/.test(name) ? [`${usual}/`] : []),
  ];
}

function getBody({ status, bytes }: Download): Bytes | undefined {
  if (status === 404 || status === 410) return undefined;
  if (status >= 300) throw new Error(`the server returned HTTP ${status}`);
  return bytes;
}

/** Opens the directory or URL that the user typed. */
export async function placeOf(argument: string): Promise<PublishedCopy> {
  if (/^https?:\/\//.test(argument)) return addressPlace(argument);
  const { fileURLToPath } = await import("node:url");
  return folderPlace(argument.startsWith("file:") ? fileURLToPath(argument) : argument);
}

/** Creates `directory`, and returns a copy that also writes each file that it reads there. Node only. */
export async function saveWhileReading(
  copy: PublishedCopy,
  directory: string,
): Promise<PublishedCopy> {
  const { mkdir, writeFile } = await import("node:fs/promises");
  const { dirname } = await import("node:path");
  // A new directory has no files to overwrite and no links that lead out of it.
  await mkdir(directory).catch((error: unknown) => {
    if (Object(error).code !== "EEXIST") throw error;
    throw new Error(`${directory} already exists. Pass a new directory to --save.`);
  });
  return {
    ...copy,
    async read(name) {
      if (!isInside(name)) throw new Error("it is not a path inside the copy");
      const bytes = await copy.read(name);
      if (bytes === undefined) return undefined;
      await mkdir(dirname(`${directory}/${name}`), { recursive: true });
      await writeFile(`${directory}/${name}`, bytes);
      return bytes;
    },
  };
}

/** Returns whether a path is relative, uses forward slashes and stays inside the copy. */
export function isInside(name: string): boolean {
  return !/^\/|\\|^[a-z]:|(^|\/)\.{0,2}(\/|$)/i.test(name);
}

/** Reads a file, or returns `undefined`. Reports a read error, but leaves a missing file to the caller. */
export async function readOrReport<Content>(
  copy: { read: (name: string) => Promise<Content> },
  name: string,
  { problems }: Pick<AuditReport, "problems">,
): Promise<Content | undefined> {
  try {
    return await copy.read(name);
  } catch (error) {
    const cause = error instanceof Error ? (error.cause ?? error) : error;
    const reason = cause instanceof Error ? cause.message : String(cause);
    const message = `${name} could not be read: ${reason}.`;
    problems.push({ kind: "could not check", name, sentence: message });
    return undefined;
  }
}

/** Calls `read` for each item, with few enough calls in progress to stay within a host's rate limit. */
export async function readEach<Item>(
  items: readonly Item[],
  read: (item: Item) => Promise<void>,
): Promise<void> {
  const queue = [...items];
  const worker = async () => {
    for (let item = queue.shift(); item !== undefined; item = queue.shift()) await read(item);
  };
  await Promise.all(Array.from({ length: readsAtOnce }, worker));
}
