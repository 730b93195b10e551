import { isDeepStrictEqual } from "node:util";
import { decodeManifest, type Manifest, type Run } from "@receipts/formats/engine/manifest.ts";
import {
  createFileChange,
  createWithheldChange,
  type FileChange,
  type RunChange,
} from "../accept/changes.ts";
import { sha256 } from "../bytes.ts";
import { readFileAtCommit } from "../git/git.ts";
import { getOutputPath, listRunOutputs } from "../paths/outputs.ts";
import { findWithheldFiles, type WithheldFiles } from "../privacy/withheld-files.ts";
import { manifestPath, readProjectFile, root } from "../project.ts";
import { getAcceptedPath } from "../runs/comparison/accepted-files.ts";

/** A run in the base commit and in this checkout; undefined where it is absent. */
type RunVersions = readonly [before: Run | undefined, after: Run | undefined];

/** A file's digest in the base commit and in this checkout. */
type DigestPair = readonly [before: string | undefined, after: string | undefined];

const emptyDigest = sha256(Buffer.of());

/**
 * Returns the changes to the accepted results since a commit. The digests in both manifests decide; a file whose bytes
 * do not match them is shown only by its digests.
 */
export function collectAcceptedChanges(commit: string, now: Manifest): readonly RunChange[] {
  const text = readFileAtCommit(commit, manifestPath)?.toString("utf8");
  const before = new Map(
    (text === undefined ? [] : decodeManifest(text).runs).map((run) => [run.id, run]),
  );
  const after = new Map(now.runs.map((run) => [run.id, run]));
  const withheld = [[...before.values()], now.runs].map((runs) => findWithheldFiles(runs, root));
  return [...new Set([...after.keys(), ...before.keys()])].flatMap((id) => {
    const change = findRunChange([before.get(id), after.get(id)], commit, withheld);
    return change === undefined ? [] : [change];
  });
}

function findRunChange(
  versions: RunVersions,
  commit: string,
  withheld: readonly WithheldFiles[],
): RunChange | undefined {
  const [before, after] = versions;
  const run = after ?? before;
  if (run === undefined) return undefined;
  const inputs = findChangedFiles(versions, (side) => side?.materials ?? []).map(
    ([name, digests]) =>
      withheld.some(({ inputs }) => inputs.has(name))
        ? createWithheldChange(name)
        : compareFile({ path: name, by: "lines", digests, commit }),
  );
  // An empty stream is not stored.
  const outputs = (side: Run | undefined) =>
    (side ? listRunOutputs(side) : [])
      .filter(({ part, digest }) => part === "product" || digest?.sha256 !== emptyDigest)
      .map(({ file, digest }) => ({ name: file, digest }));
  const results = findChangedFiles(versions, outputs).map(([name, digests]) =>
    withheld.some((files) => files.outputs.get(run.id)?.has(name))
      ? createWithheldChange(
          listRunOutputs(run).find(({ file }) => file === name)?.path ??
            getOutputPath(run, { name }),
        )
      : compareFile({ path: getAcceptedPath(run, name), by: "places", digests, commit }),
  );
  const isRecordedAnew = !isDeepStrictEqual(before?.recorded, after?.recorded);
  if (inputs.length === 0 && results.length === 0 && !isRecordedAnew) return undefined;
  return { run, verdict: before === undefined ? "unknown" : "bad", inputs, outputs: results };
}

type NamedFile = {
  readonly name: string;
  readonly digest?: { readonly sha256: string } | undefined;
};

function findChangedFiles(
  [before, after]: RunVersions,
  listFiles: (side: Run | undefined) => readonly NamedFile[],
): readonly (readonly [name: string, pinned: DigestPair])[] {
  const [old, now] = [before, after].map(
    (side) => new Map(listFiles(side).map(({ name, digest }) => [name, digest?.sha256])),
  );
  const names = new Set([...(now?.keys() ?? []), ...(old?.keys() ?? [])]);
  return [...names]
    .map((name) => [name, [old?.get(name), now?.get(name)]] as const)
    .filter(([, [one, other]]) => one !== other);
}

type FileComparison = {
  readonly path: string;
  readonly by: "lines" | "places";
  readonly digests: DigestPair;
  readonly commit: string;
};

function compareFile({ path, by, digests: [before, after], commit }: FileComparison): FileChange {
  const old = before === undefined ? undefined : readFileAtCommit(commit, path);
  const now = after === undefined ? undefined : readProjectFile(path);
  const versions = [
    old !== undefined && sha256(old) === before ? old : undefined,
    now !== undefined && sha256(now) === after ? now : undefined,
  ] as const;
  return { ...createFileChange(path, by, versions), before, after };
}
