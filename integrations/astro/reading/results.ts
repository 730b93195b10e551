import type { Product, Run } from "@receipts/formats/engine/manifest.ts";
import { sha256Hex } from "@receipts/formats/text/digest.ts";
import { fault } from "./fault.ts";

/** Returns the bytes of a file by its path from the project's top folder; undefined when there is none. */
export type ReadBytes = (path: string) => Uint8Array<ArrayBuffer> | undefined;

/** A file that a run wrote or read: its real bytes, and their digest. */
export type ShownFile = {
  readonly name: string;
  readonly bytes: Uint8Array<ArrayBuffer>;
  readonly sha256: string;
};

export type ShownProduct = ShownFile & { readonly mediaType: string };

/** The product that a page asks for. Without a name, exactly one product must fit. */
export type AskedProduct = {
  readonly name: string | undefined;
  /** Tells whether a media type can be shown in the place that asks. */
  readonly fits: (mediaType: string) => boolean;
  /** What the place shows, such as `picture`. */
  readonly kind: string;
};

/** Returns a product of a run. Stops the build, naming what there is, when it has no such one. */
export async function productOf(
  read: ReadBytes,
  run: Run,
  { name, fits, kind }: AskedProduct,
  where?: string,
): Promise<ShownProduct> {
  const all = run.products.map((product) => product.name).join(", ") || "none";
  const fitting = run.products.filter(({ mediaType }) => fits(mediaType));
  const candidates = name === undefined ? fitting : run.products.filter((it) => it.name === name);
  const [product] = candidates;
  if (product === undefined) {
    const missing = name === undefined ? `writes no ${kind}` : `has no output ${name}`;
    return fault(where, `the run "${run.id}" ${missing}. Its outputs: ${all}`);
  }
  if (candidates.length > 1) {
    const names = candidates.map((it) => it.name).join(", ");
    return fault(
      where,
      `the run "${run.id}" writes more than one ${kind}. Set product="…" to one of: ${names}`,
    );
  }
  if (!fits(product.mediaType)) {
    return fault(where, `${product.name} of "${run.id}" is ${product.mediaType}, not a ${kind}`);
  }
  return shownProduct(read, run, product, where);
}

/** Returns what a run wrote under the name of a product, exactly. */
export async function shownProduct(
  read: ReadBytes,
  run: Run,
  { name, mediaType }: Product,
  where?: string,
): Promise<ShownProduct> {
  return { ...(await fileOf(read, `artifacts/${run.id}/${name}`, { name, where })), mediaType };
}

/** Returns a file by its path from the project's top folder. Stops the build when there is none. */
export async function fileOf(
  read: ReadBytes,
  path: string,
  { name = path, where }: { readonly name?: string; readonly where?: string | undefined } = {},
): Promise<ShownFile> {
  const bytes = read(path) ?? fault(where, `${path} does not exist`);
  return { name, bytes, sha256: await sha256Hex(bytes) };
}

/** Returns the two ends of a digest, enough to compare by eye. */
export function shortDigest(sha256: string): string {
  return `${sha256.slice(0, 6)}…${sha256.slice(-4)}`;
}
