import { sha256Hex } from "@receipts/formats/text/digest.ts";
import type { Bytes } from "../standalone/bytes.ts";
import type { PublishedCopy } from "../standalone/copy.ts";

/** The answer at a page's address. `errorDigest` is that of the body of an HTTP 404. */
export type AddressResponse = {
  readonly digest: string | undefined;
  readonly errorDigest: string | undefined;
  readonly obstacle: string | undefined;
};

/** A copy that remembers the digests of what was read, so that a comparison after the audit downloads little. */
export type DigestedCopy = PublishedCopy & {
  readonly readDigest: (name: string) => Promise<string | undefined>;
  /** Reads an address such as `guide/`, from the top of the site. A directory has no addresses. */
  readonly readAddress?: (address: string, search?: string) => Promise<AddressResponse>;
  /** Returns the names that have been read and exist. */
  readonly listFound: () => readonly string[];
};

export function rememberDigests(copy: PublishedCopy): DigestedCopy {
  const digests = new Map<string, string | undefined>();
  const responses = new Map<string, AddressResponse>();
  const toDigest = async (bytes: Bytes | undefined) => bytes && (await sha256Hex(bytes));
  const read = async (name: string) => {
    const bytes = await copy.read(name);
    if (!digests.has(name)) digests.set(name, await toDigest(bytes));
    return bytes;
  };
  const digested = {
    ...copy,
    read,
    async readDigest(name: string) {
      if (!digests.has(name)) await read(name);
      return digests.get(name);
    },
    listFound: () => [...digests].flatMap(([name, digest]) => (digest ? name : [])),
  };
  const { site } = copy;
  const { readPage } = site?.top ?? copy;
  if (readPage === undefined) return digested;
  const request = async (address: string, search = "") => {
    const page = await readPage(address, search);
    const response = {
      digest: await toDigest(page.bytes),
      errorDigest: await toDigest(page.errorPage),
      obstacle: page.obstacle,
    };
    if (search === "") responses.set(address, response);
    return { page, response };
  };
  return {
    ...digested,
    async readPage(name) {
      const below = name.startsWith("/") ? name.slice(1) : `${site?.path}/${name}`;
      return (await request(site === undefined ? name : below)).page;
    },
    readAddress: async (address, search) =>
      (search ? undefined : responses.get(address)) ?? (await request(address, search)).response,
  };
}
