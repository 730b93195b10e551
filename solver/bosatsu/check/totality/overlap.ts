import type { PatternSpace } from "./space.ts";
import { characterKey } from "./space.ts";

/** An index of patterns by their outermost constructor or literal. */
export type OverlapIndex = {
  readonly add: (space: PatternSpace) => void;
  /** Returns the indexed patterns that may overlap the given one. The result includes all that do, and possibly others. */
  readonly findCandidates: (space: PatternSpace) => readonly PatternSpace[];
};

/** Creates the index, which keeps the check for unreachable branches from being quadratic. */
export function createOverlapIndex(): OverlapIndex {
  const all: PatternSpace[] = [];
  const rootless: PatternSpace[] = [];
  const byRoot = new Map<string, PatternSpace[]>();
  return {
    add: (space) => {
      all.push(space);
      const root = getRootKey(space);
      if (root === undefined) {
        rootless.push(space);
        return;
      }
      const sameRoot = byRoot.get(root) ?? [];
      sameRoot.push(space);
      byRoot.set(root, sameRoot);
    },
    findCandidates: (space) => {
      const root = getRootKey(space);
      return root === undefined ? all : [...rootless, ...(byRoot.get(root) ?? [])];
    },
  };
}

/** Returns the outermost constructor or literal. Spaces with different roots are disjoint. */
function getRootKey(space: PatternSpace): string | undefined {
  if (space.tag === "text") return `text ${space.text}`;
  if (space.tag !== "case" || space.key.text === characterKey.text) return undefined;
  return space.key.text;
}
