import { readFile } from "node:fs/promises";
import { CannotRunError } from "@receipts/command-line/context.ts";
import {
  decodeManifest,
  encodeManifest,
  type Manifest,
} from "@receipts/formats/engine/manifest.ts";
import { saveEdited } from "../ownership/edit-file.ts";
import { inRoot, manifestPath } from "../project.ts";
import { fileAt, git } from "../workflow/git.ts";
import { conflictLine, editedLine } from "./conflict-markers.ts";
import { mergeManifests, RunConflict } from "./merge-manifests.ts";

/**
 * Replaces a manifest that has git conflict markers with the merge of both branches, and returns whether it did.
 * Throws `CannotRunError`, and writes nothing, if the conflict needs a decision.
 */
export async function resolveManifest(): Promise<boolean> {
  const text = await readFile(inRoot(manifestPath), "utf8").catch(() => "");
  const line = conflictLine(text);
  if (line === undefined) return false;
  const manifest = merged(text, line);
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
  saveEdited(manifestPath, encodeManifest(manifest));
  return true;
}

function merged(text: string, line: number): Manifest {
  // The versions come from git's index (1: ancestor, 2: ours, 3: theirs). The text between the markers is not
  // enough: outside them, git may already have combined lines of different runs.
  const [base, ours, theirs] = [":1", ":2", ":3"].map((stage) =>
    fileAt(stage, manifestPath)?.toString("utf8"),
  );
  if (ours === undefined || theirs === undefined) {
    throw refusal(line, "git has no record of both versions, because the file was already added");
  }
  const edited = editedLine(text, [base ?? "", ours, theirs]);
  if (edited !== undefined) throw refusal(edited, "this line was edited after the merge");
  const decoded = (version: string) => {
    try {
      return decodeManifest(version);
    } catch {
      throw refusal(line, "one of the merged versions is not a valid manifest");
    }
  };
  try {
    const ancestor = base === undefined ? undefined : decoded(base);
    return mergeManifests(ancestor, decoded(ours), decoded(theirs));
  } catch (error) {
    throw error instanceof RunConflict ? refusal(line, error.message) : error;
  }
}

function refusal(line: number, reason: string): CannotRunError {
  return new CannotRunError(
    `${manifestPath}:${line}: the merge conflict cannot be resolved automatically: ${reason}. Resolve it by hand, keeping either side's digests, then accept again.`,
  );
}
