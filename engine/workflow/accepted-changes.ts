import { readFileSync } from "node:fs";
import { decodeManifest, type Manifest, type Run } from "@receipts/formats/engine/manifest.ts";
import {
  type FileChange,
  fileChange,
  type RunChange,
  withheldChange,
} from "../accepting/changes.ts";
import { withheldInputs } from "../privacy/withheld-inputs.ts";
import { inRoot, manifestPath, root } from "../project.ts";
import { acceptedPath } from "../runs/accepted.ts";
import { sha256 } from "../runs/differences.ts";
import { fileAt } from "./git.ts";

/** A run in the base commit and in this checkout; undefined where it is absent. */
type Sides = readonly [before: Run | undefined, after: Run | undefined];

/** A file's digest in the base commit and in this checkout. */
type Pinned = readonly [before: string | undefined, after: string | undefined];

const emptyDigest = sha256(Buffer.of());

/**
 * Returns what the accepted results of this checkout change against those of a commit, run by run. The
 * digests in both manifests decide; only the digests are shown of a file whose bytes do not match them.
 */
export function acceptedChanges(commit: string, now: Manifest): readonly RunChange[] {
  const text = fileAt(commit, manifestPath)?.toString("utf8");
  const before = new Map(
    (text === undefined ? [] : decodeManifest(text).runs).map((run) => [run.id, run]),
  );
  const after = new Map(now.runs.map((run) => [run.id, run]));
  const withheld = new Set(
    [[...before.values()], now.runs].flatMap((runs) => [...withheldInputs(runs, root).keys()]),
  );
  return [...new Set([...after.keys(), ...before.keys()])].flatMap((id) => {
    const change = runChange([before.get(id), after.get(id)], commit, withheld);
    return change === undefined ? [] : [change];
  });
}

function runChange(
  sides: Sides,
  commit: string,
  withheld: ReadonlySet<string>,
): RunChange | undefined {
  const [before, after] = sides;
  const run = after ?? before;
  if (run === undefined) return undefined;
  const sources = changedFiles(sides, (side) => side?.materials ?? []).map(([name, pinned]) =>
    withheld.has(name)
      ? withheldChange(name)
      : compared({ path: name, by: "lines", pinned, commit }),
  );
  const outputs = (side: Run | undefined) => [
    ...(side?.products ?? []),
    // An empty stream is not stored.
    ...(side?.byproducts ?? [])
      .filter(({ digest }) => digest?.sha256 !== emptyDigest)
      .map(({ name, digest }) => ({ name: `${name}.txt`, digest })),
  ];
  const results = changedFiles(sides, outputs).map(([name, pinned]) =>
    compared({ path: acceptedPath(run, name), by: "places", pinned, commit }),
  );
  if (sources.length === 0 && results.length === 0) return undefined;
  return { run, verdict: before === undefined ? "unknown" : "bad", sources, results };
}

type Named = { readonly name: string; readonly digest?: { readonly sha256: string } | undefined };

function changedFiles(
  [before, after]: Sides,
  filesOf: (side: Run | undefined) => readonly Named[],
): readonly (readonly [name: string, pinned: Pinned])[] {
  const [old, now] = [before, after].map(
    (side) => new Map(filesOf(side).map(({ name, digest }) => [name, digest?.sha256])),
  );
  const names = new Set([...(now?.keys() ?? []), ...(old?.keys() ?? [])]);
  return [...names]
    .map((name) => [name, [old?.get(name), now?.get(name)]] as const)
    .filter(([, [one, other]]) => one !== other);
}

type Compared = {
  readonly path: string;
  readonly by: "lines" | "places";
  readonly pinned: Pinned;
  readonly commit: string;
};

function compared({ path, by, pinned: [before, after], commit }: Compared): FileChange {
  const old = before === undefined ? undefined : fileAt(commit, path);
  const now = after === undefined ? undefined : fileHere(path);
  const sides = [
    old !== undefined && sha256(old) === before ? old : undefined,
    now !== undefined && sha256(now) === after ? now : undefined,
  ] as const;
  return { ...fileChange(path, by, sides), before, after };
}

function fileHere(name: string): Buffer | undefined {
  try {
    return readFileSync(inRoot(name));
  } catch {
    return undefined;
  }
}
