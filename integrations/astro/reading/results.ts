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

/**
 * Describes the output that a component requests. If `name` is undefined, exactly one output must have an accepted
 * media type.
 */
export type OutputRequest = {
  readonly name: string | undefined;
  /** Checks whether the requesting component can show a media type. */
  readonly acceptsMediaType: (mediaType: string) => boolean;
  /** What the component shows, such as `picture`, for error messages. */
  readonly kind: string;
};

/**
 * Loads the requested output of a run (the manifest lists outputs under `products`). If there is no such output, fails
 * the build and lists the available ones. `usage` names the page and the component, for error messages.
 */
export async function selectOutput(
  read: ReadBytes,
  run: Run,
  { name, acceptsMediaType, kind }: OutputRequest,
  usage?: string,
): Promise<LoadedOutput> {
  const outputNames = run.products.map((output) => output.name).join(", ") || "none";
  const matchingOutputs = run.products.filter(({ mediaType }) => acceptsMediaType(mediaType));
  const candidates =
    name === undefined ? matchingOutputs : run.products.filter((output) => output.name === name);
  const [selectedOutput] = candidates;
  if (selectedOutput === undefined) {
    const problem = name === undefined ? `writes no ${kind}` : `has no output ${name}`;
    return failBuild(usage, `the run "${run.id}" ${problem}. Its outputs: ${outputNames}`);
  }
  if (candidates.length > 1) {
    const names = candidates.map((output) => output.name).join(", ");
    return failBuild(
      usage,
      `the run "${run.id}" writes more than one ${kind}. Set product="…" to one of: ${names}`,
    );
  }
  if (!acceptsMediaType(selectedOutput.mediaType)) {
    return failBuild(
      usage,
      `${selectedOutput.name} of "${run.id}" is ${selectedOutput.mediaType}, not a ${kind}`,
    );
  }
  return loadOutput(read, run, selectedOutput, usage);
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
