import type { Region } from "../tree/source.ts";

type Node = {
  readonly tag: string | undefined;
  readonly region: Region;
  /** The regions of the node's children. */
  readonly childRegions: readonly Region[];
};

/** Returns every node of a tree that has a region, parents before their children. */
export function collectNodes(tree: unknown): readonly Node[] {
  const nodes: Node[] = [];
  collect(tree, [], nodes);
  return nodes;
}

/** Appends the nodes under `value` to `nodes`, and the regions of the outermost ones to `siblings`. */
function collect(value: unknown, siblings: Region[], nodes: Node[]): void {
  if (typeof value !== "object" || value === null) return;
  const region = getRegion(value);
  const childRegions: Region[] = region === undefined ? siblings : [];
  if (region !== undefined) {
    siblings.push(region);
    const tag = "tag" in value && typeof value.tag === "string" ? value.tag : undefined;
    nodes.push({ tag, region, childRegions });
  }
  for (const [name, part] of Object.entries(value)) {
    if (name !== "region") collect(part, childRegions, nodes);
  }
}

function getRegion(value: object): Region | undefined {
  if (!("region" in value)) return undefined;
  const { region } = value;
  const isRegion =
    typeof region === "object" && region !== null && "start" in region && "end" in region;
  return isRegion ? { start: Number(region.start), end: Number(region.end) } : undefined;
}

/** Returns the tree without its regions, so that trees from differently formatted sources can be compared. */
export function withoutRegions(tree: unknown): unknown {
  if (Array.isArray(tree)) return tree.map(withoutRegions);
  if (typeof tree !== "object" || tree === null) return tree;
  const parts = Object.entries(tree).filter(([name]) => name !== "region");
  return Object.fromEntries(parts.map(([name, part]) => [name, withoutRegions(part)]));
}
