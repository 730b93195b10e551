import type { Run, RunOutput } from "@receipts/formats/engine/manifest.ts";
import { sha256Hex } from "@receipts/formats/text/digest.ts";
import { failBuild } from "./fail-build.ts";

/** Returns the bytes of a file, given its path from the project root, or undefined if it does not exist. */
export type ReadBytes = (path: string) => Uint8Array<ArrayBuffer> | undefined;

/** An input or output of a run, with its raw bytes and their digest. */
export type LoadedFile = {
  readonly name: string;
  readonly bytes: Uint8Array<ArrayBuffer>;
  readonly sha256: string;
};

export type LoadedOutput = LoadedFile & { readonly mediaType: string };

/** The output that a page requests. Without a name, exactly one output must match. */
export type OutputRequest = {
  readonly name: string | undefined;
  /** Checks whether the requesting component can show a media type. */
  readonly fits: (mediaType: string) => boolean;
  /** What the component shows, such as `picture`. */
  readonly kind: string;
};

/** Loads the requested output of a run. If there is no such output, fails the build and lists the available ones. */
export async function selectOutput(
  read: ReadBytes,
  run: Run,
  { name, fits, kind }: OutputRequest,
  usage?: string,
): Promise<LoadedOutput> {
  const outputNames = run.products.map((product) => product.name).join(", ") || "none";
  const matching = run.products.filter(({ mediaType }) => fits(mediaType));
  const candidates =
    name === undefined ? matching : run.products.filter((output) => output.name === name);
  const [product] = candidates;
  if (product === undefined) {
    const missing = name === undefined ? `writes no ${kind}` : `has no output ${name}`;
    return failBuild(usage, `the run "${run.id}" ${missing}. Its outputs: ${outputNames}`);
  }
  if (candidates.length > 1) {
    const names = candidates.map((output) => output.name).join(", ");
    return failBuild(
      usage,
      `the run "${run.id}" writes more than one ${kind}. Set product="…" to one of: ${names}`,
    );
  }
  if (!fits(product.mediaType)) {
    return failBuild(
      usage,
      `${product.name} of "${run.id}" is ${product.mediaType}, not a ${kind}`,
    );
  }
  return loadOutput(read, run, product, usage);
}

/** Loads the exact bytes of one of a run's outputs. */
export async function loadOutput(
  read: ReadBytes,
  run: Run,
  { name, mediaType }: RunOutput,
  usage?: string,
): Promise<LoadedOutput> {
  return {
    ...(await loadFile(read, `artifacts/${run.id}/${name}`, { name, usage })),
    mediaType,
  };
}

/** Loads a file, given its path from the project root. Fails the build if it does not exist. */
export async function loadFile(
  read: ReadBytes,
  path: string,
  { name = path, usage }: { readonly name?: string; readonly usage?: string | undefined } = {},
): Promise<LoadedFile> {
  const bytes = read(path) ?? failBuild(usage, `${path} does not exist`);
  return { name, bytes, sha256: await sha256Hex(bytes) };
}

/** Abbreviates a digest to its first and last characters, which is enough to compare by eye. */
export function abbreviateDigest(sha256: string): string {
  return `${sha256.slice(0, 6)}…${sha256.slice(-4)}`;
}
