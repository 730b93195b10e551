import { isUtf8 } from "node:buffer";
import type { Run, Verdict } from "@receipts/formats/engine/manifest.ts";
import { findJsonDifferences } from "@receipts/formats/json/json-difference.ts";
import { mapPointerLines } from "@receipts/formats/json/json-location.ts";
import { withheldInputs } from "../privacy/withheld-inputs.ts";
import { root } from "../project.ts";
import { acceptedPath, filesOf, readAccepted } from "../runs/accepted.ts";
import type { Judged } from "../runs/compare.ts";
import { parsedJson, sha256 } from "../runs/differences.ts";
import type { Execution } from "../runs/execution.ts";
import { comparableBytes, digestOfContent } from "../runs/inputs/content.ts";
import { fileAt } from "../workflow/git.ts";
import { type LineChange, lineChanges } from "./line-changes.ts";

/** What accepting one run changes. */
export type RunChange = {
  readonly run: Run;
  readonly verdict: Verdict;
  /** Inputs that differ from the accepted ones. */
  readonly sources: readonly FileChange[];
  /** Files and streams that it wrote. */
  readonly results: readonly FileChange[];
};

export type FileChange = {
  /** From the top of the repository. */
  readonly path: string;
  readonly before: string | undefined;
  readonly after: string | undefined;
  readonly diff:
    | { readonly as: "places"; readonly places: readonly ValueChange[] }
    | { readonly as: "lines"; readonly lines: readonly LineChange[] }
    /** One version is missing or binary, so only digests can be shown. */
    | { readonly as: "digests" }
    | { readonly as: "withheld" };
};

/** A value that differs between two JSON documents, as compact JSON; `undefined` where it is absent. */
export type ValueChange = {
  readonly pointer: string;
  /** The pointer with the ids of what it leads through, such as `operations › t3 › verdict`. */
  readonly name: string;
  readonly kind: "verdict" | "band" | "balance" | "other";
  readonly before: string | undefined;
  readonly after: string | undefined;
  readonly lineBefore: number | undefined;
  readonly lineAfter: number | undefined;
};

/**
 * Returns what accepting these runs would change. Call it before writing anything. Skips runs that are
 * good or did not execute.
 */
export async function changesOf(
  judged: readonly Judged[],
  executions: ReadonlyMap<string, Execution>,
  before: readonly Run[],
): Promise<readonly RunChange[]> {
  const rows = new Map(before.map((run) => [run.id, run]));
  const withheld = withheldInputs([...before, ...judged.map(({ row }) => row)], root);
  const changes: RunChange[] = [];
  for (const { row, verdict } of judged) {
    const execution = executions.get(row.id);
    if (verdict === "good" || execution === undefined) continue;
    changes.push({
      run: row,
      verdict,
      sources: sourceChanges(rows.get(row.id) ?? row, execution).map((change) =>
        withheld.has(change.path) ? withheldChange(change.path) : change,
      ),
      results: await resultChanges(row, execution),
    });
  }
  return changes;
}

function sourceChanges(accepted: Run, { materials }: Execution): readonly FileChange[] {
  const digests = new Map(accepted.materials.map(({ name, digest }) => [name, digest]));
  return [...materials].flatMap(([name, content]): FileChange[] => {
    const [digest, after] = [digests.get(name), digestOfContent(content)];
    if (after === digest?.sha256) return [];
    const bytes = comparableBytes(content);
    if (bytes === undefined)
      return [{ path: name, before: digest?.sha256, after, diff: { as: "digests" } }];
    const old = fileAt("HEAD", name);
    const isAccepted = old !== undefined && sha256(old) === digest?.sha256;
    return [fileChange(name, "lines", [isAccepted ? old : undefined, bytes])];
  });
}

async function resultChanges(run: Run, execution: Execution): Promise<readonly FileChange[]> {
  const changes: FileChange[] = [];
  for (const [file, bytes] of filesOf(execution)) {
    const old = await readAccepted(run, file);
    const isStream = !execution.products.has(file);
    // An empty stream is not stored.
    const [before, after] = [old, isStream && bytes.length === 0 ? undefined : bytes];
    if (before === undefined && after === undefined) continue;
    if (before !== undefined && after?.equals(before) === true) continue;
    changes.push(fileChange(acceptedPath(run, file), "places", [before, after]));
  }
  return changes;
}

/** Returns the change of a withheld input, which shows neither its content nor its digests. */
export function withheldChange(path: string): FileChange {
  return { path, before: undefined, after: undefined, diff: { as: "withheld" } };
}

/** Compares two versions of a file: line by line, or place by place where `by` says so and it is JSON. */
export function fileChange(
  path: string,
  by: "lines" | "places",
  [before, after]: readonly [Buffer | undefined, Buffer | undefined],
): FileChange {
  const [old, now] = [textOf(before), textOf(after)];
  const digests = {
    path,
    before: before === undefined ? undefined : sha256(before),
    after: after === undefined ? undefined : sha256(after),
  };
  if (old === undefined || now === undefined) return { ...digests, diff: { as: "digests" } };
  const documents =
    by === "places" && path.endsWith(".json") ? [parsedJson(old), parsedJson(now)] : [];
  const [one, other] = documents;
  if (one === undefined || other === undefined) {
    return { ...digests, diff: { as: "lines", lines: lineChanges(old, now) } };
  }
  return { ...digests, diff: { as: "places", places: placesOf([old, now], one, other) } };
}

function textOf(bytes: Buffer | undefined): string | undefined {
  return bytes === undefined || !isUtf8(bytes) || bytes.includes(0)
    ? undefined
    : bytes.toString("utf8");
}

function placesOf(
  [old, now]: readonly [string, string],
  one: unknown,
  other: unknown,
): readonly ValueChange[] {
  const [linesBefore, linesAfter] = [mapPointerLines(old), mapPointerLines(now)];
  return findJsonDifferences(one, other).map(({ pointer, before, after }) => ({
    pointer,
    name: nameOf(after === undefined ? one : other, pointer),
    kind: kindOf(pointer),
    before,
    after,
    lineBefore: linesBefore.get(pointer),
    lineAfter: linesAfter.get(pointer),
  }));
}

/** Classifies a change, so that reviewers see verdicts first, then bands, then balances. */
function kindOf(pointer: string): ValueChange["kind"] {
  if (/\/(verdict|outcome|status)$/.test(pointer)) return "verdict";
  if (/^\/keys\//.test(pointer)) return "band";
  return /\/(balances|driftedBalances|changed)(\/|$)/.test(pointer) ? "balance" : "other";
}

const identities = ["id", "key", "name", "property", "title", "package", "journal", "member"];

function nameOf(document: unknown, pointer: string): string {
  let value = document;
  const names = pointer
    .split("/")
    .slice(1)
    .map((token) => {
      const key = token.replaceAll("~1", "/").replaceAll("~0", "~");
      const inList = Array.isArray(value);
      value = Object(value)[key];
      const identity = inList
        ? identities.map((each) => Object(value)[each]).find((each) => typeof each === "string")
        : undefined;
      return identity ?? key;
    });
  return names.length === 0 ? "the document" : names.join(" › ");
}
