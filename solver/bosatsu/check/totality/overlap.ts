import type { Space } from "./space.ts";
import { characterKey } from "./space.ts";

/** An index of patterns by their outermost constructor or literal. */
export type Overlaps = {
  readonly add: (space: Space) => void;
  /** Returns a superset of the spaces that overlap this one. */
  readonly near: (space: Space) => readonly Space[];
};

/** Creates the index, which keeps the check for unreachable branches from being quadratic. */
export function createOverlaps(): Overlaps {
  const all: Space[] = [];
  const anywhere: Space[] = [];
  const byRoot = new Map<string, Space[]>();
  return {
    add: (space) => {
      all.push(space);
      const root = rootOf(space);
      if (root === undefined) {
        anywhere.push(space);
        return;
      }
      const alike = byRoot.get(root) ?? [];
      alike.push(space);
      byRoot.set(root, alike);
    },
    near: (space) => {
      const root = rootOf(space);
      return root === undefined ? all : [...anywhere, ...(byRoot.get(root) ?? [])];
    },
  };
}

/** Returns the outermost constructor or literal. Spaces with different roots are disjoint. */
function rootOf(space: Space): string | undefined {
  if (space.tag === "text") return `text ${space.text}`;
  if (space.tag !== "case" || space.key.text === characterKey.text) return undefined;
  return space.key.text;
}
