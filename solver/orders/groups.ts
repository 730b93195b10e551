/**
 * Splits `count` elements, numbered from 0, into connected groups. Each entry of `links` is a set of elements that
 * belong together. Every element is in one group, and groups and their members are in ascending order.
 */
export function findConnectedGroups(
  count: number,
  links: Iterable<readonly number[]>,
): readonly (readonly number[])[] {
  const parents = Array.from({ length: count }, (_, element) => element);
  for (const link of links) {
    const [first] = link;
    if (first === undefined) continue;
    for (const element of link) union(parents, first, element);
  }
  const groups = new Map<number, number[]>();
  for (let element = 0; element < count; element += 1) {
    const root = findRoot(parents, element);
    const group = groups.get(root);
    if (group === undefined) groups.set(root, [element]);
    else group.push(element);
  }
  return [...groups.values()];
}

/** Joins two groups under the lower root, so that a group's root is its first member. */
function union(parents: number[], left: number, right: number): void {
  const a = findRoot(parents, left);
  const b = findRoot(parents, right);
  parents[Math.max(a, b)] = Math.min(a, b);
}

function findRoot(parents: number[], element: number): number {
  let current = element;
  for (;;) {
    const parent = parents[current] ?? current;
    if (parent === current) return current;
    const grandparent = parents[parent] ?? parent;
    parents[current] = grandparent;
    current = grandparent;
  }
}
