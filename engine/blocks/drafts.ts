import type { Run } from "@receipts/formats/engine/manifest.ts";
import { findBlockScript, getScriptId } from "../paths/block-scripts.ts";
import type { RunComparison } from "../runs/comparison/compare.ts";
import { createFinding } from "../runs/comparison/finding.ts";
import { hasAssumedInputs, isExaminedInput } from "../runs/inputs/assumed-inputs.ts";
import type { ProjectBlocks } from "./project-blocks.ts";

/**
 * Returns a function that fails a run if accepting it would pin a draft's new or changed code. The development server
 * writes that script, which the draft's own run then executes, and which another may import.
 */
export function createDraftGuard({ blocks, problems, runs }: ProjectBlocks) {
  const isDraft = (id: string) => [...blocks, ...problems].find((it) => it.id === id)?.isDraft;
  const findDrafts = (run: Run) => {
    const entry = runs.find(({ id }) => id === run.id);
    const pinned = [
      ...runs.flatMap((it) => findBlockScript(it) ?? []),
      ...(entry?.materials ?? []),
    ];
    return run.materials.flatMap((input) => {
      const { name, digest } = input;
      const id = getScriptId(name);
      // Neither the glob `**` nor an examined file is published. A file that a run with that glob is known to read has
      // a pattern of its own.
      const isGuessed = hasAssumedInputs(run) && !run.globs?.includes(name);
      const isAssumed = id !== run.id && (isGuessed || isExaminedInput(run, input));
      if (id === undefined || !isDraft(id) || isAssumed) return [];
      const isPinned = pinned.some(
        (it) => it.name === name && it.digest?.sha256 === digest?.sha256,
      );
      return isPinned ? [] : { id, name };
    });
  };
  return (comparison: RunComparison): RunComparison => {
    const { run } = comparison;
    const findings = findDrafts(run).map(({ id, name }) => {
      const ids = [...new Set([id, run.id])].join(" ");
      const message = `has a draft's new or changed code. Accept it with \`npx --no -- receipts accept ${ids}\`, or delete the run with \`npx --no -- receipts remove ${run.id}\``;
      return createFinding("unaccepted", "material", name, message);
    });
    return findings.length === 0 ? comparison : { ...comparison, verdict: "fail", findings };
  };
}
