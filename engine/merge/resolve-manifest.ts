import { readFile } from "node:fs/promises";
import path from "node:path";
import { CannotRunError } from "@receipts/command-line/context.ts";
import {
  decodeManifest,
  encodeCurrentManifest,
  type Manifest,
} from "@receipts/formats/engine/manifest.ts";
import { quoteArgument } from "@receipts/formats/text/quote-argument.ts";
import { git, readFileAtCommit } from "../git/git.ts";
import { saveUserFile } from "../ownership/edit-file.ts";
import { acceptedDirectory, inRoot, manifestPath } from "../project.ts";
import { findConflictLine, findEditedLine } from "./conflict-markers.ts";
import { mergeManifests, RunConflictError } from "./merge-manifests.ts";

/**
 * Replaces a manifest that has git conflict markers with the merge of both branches, and returns whether it did.
 * Throws `CannotRunError`, and writes nothing, if the conflict needs a decision.
 */
export async function resolveManifest(): Promise<boolean> {
  const text = await readFile(inRoot(manifestPath), "utf8").catch(() => "");
  const line = findConflictLine(text);
  if (line === undefined) return false;
  const manifest = mergeVersions(text, line);
  const inputs = new Set(manifest.runs.flatMap((run) => run.materials.map(({ name }) => name)));
  const unmerged = git("diff", "--name-only", "--diff-filter=U", "--relative", "-z")
    .toString()
    .split("\0")
    .filter((name) => inputs.has(name));
  if (unmerged.length > 0) {
    throw new CannotRunError(
      `these inputs have merge conflicts too: ${unmerged.join(", ")}. Resolve them and \`git add\` them, then accept again.`,
    );
  }
  saveUserFile(manifestPath, encodeCurrentManifest(manifest));
  return true;
}

function mergeVersions(text: string, line: number): Manifest {
  // The versions come from git's index (1: ancestor, 2: ours, 3: theirs). The text between the markers is not
  // enough: outside them, git may already have combined lines of different runs.
  const [base, ours, theirs] = [":1", ":2", ":3"].map((stage) =>
    readFileAtCommit(stage, manifestPath)?.toString("utf8"),
  );
  if (ours === undefined || theirs === undefined) {
    throw createConflictError(
      line,
      "git has no record of both versions, because the file was already added",
    );
  }
  const edited = findEditedLine(text, [base ?? "", ours, theirs]);
  if (edited !== undefined)
    throw createConflictError(edited, "this line was edited after the merge");
  const decode = (version: string) => {
    try {
      return decodeManifest(version);
    } catch {
      throw createConflictError(line, "one of the merged versions is not a valid manifest");
    }
  };
  const ancestor = base === undefined ? undefined : decode(base);
  const [left, right] = [decode(ours), decode(theirs)];
  try {
    return mergeManifests(ancestor, left, right);
  } catch (error) {
    if (!(error instanceof RunConflictError)) throw error;
    throw createConflictError(line, error.message, formatRecordingAdvice(ancestor, left, right));
  }
}

/** `accept` cannot measure a recorded run again, so its digests and its accepted files must come from one branch. */
function formatRecordingAdvice(base: Manifest | undefined, ours: Manifest, theirs: Manifest) {
  const ids = ours.runs
    .map(({ id }) => id)
    .filter((id) => {
      const [before, left, right] = [base, ours, theirs].map(
        (side) => side?.runs.find((run) => run.id === id)?.recorded?.seal?.sha256,
      );
      return left && right && new Set([before, left, right]).size === 3;
    });
  if (ids.length === 0) return undefined;
  const results = ids.map((id) => quoteArgument(path.relative(".", inRoot(acceptedDirectory, id))));
  return [
    `Both branches recorded ${ids.join(", ")}, and only one recording can stay.`,
    `  1. Resolve ${manifestPath} by hand. For ${ids.join(", ")}, keep the side of HEAD.`,
    `  2. Take the results from the same side: git restore --source=HEAD --staged --worktree ${results.join(" ")}`,
    `  3. Delete the conflicted outputs outside ${acceptedDirectory}/, then accept again.`,
  ].join("\n");
}

function createConflictError(
  line: number,
  reason: string,
  advice = "Resolve it by hand, keeping either side's digests, then accept again.",
): CannotRunError {
  return new CannotRunError(
    `${manifestPath}:${line}: the merge conflict cannot be resolved automatically: ${reason}. ${advice}`,
  );
}
