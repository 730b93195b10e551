/**
 * The algorithms of programs.bosatsu as a TypeScript programmer would write them, with plain numbers. They are the
 * baselines for the evaluator benchmark. Each exported function is the counterpart of one Bosatsu function.
 */

type List<Item> = { readonly head: Item; readonly tail: List<Item> } | undefined;

function range(end: number): List<number> {
  let list: List<number>;
  for (let n = end - 1; n >= 0; n -= 1) list = { head: n, tail: list };
  return list;
}

function reverseOnto<Item>(front: List<Item>, back: List<Item>): List<Item> {
  let [rest, result] = [front, back];
  for (; rest !== undefined; rest = rest.tail) result = { head: rest.head, tail: result };
  return result;
}

function map<From, To>(list: List<From>, fn: (item: From) => To): List<To> {
  let result: List<To>;
  for (let rest = list; rest !== undefined; rest = rest.tail) {
    result = { head: fn(rest.head), tail: result };
  }
  return reverseOnto(result, undefined);
}

function fold<Item, Accumulator>(
  list: List<Item>,
  start: Accumulator,
  fn: (sum: Accumulator, item: Item) => Accumulator,
): Accumulator {
  let sum = start;
  for (let rest = list; rest !== undefined; rest = rest.tail) sum = fn(sum, rest.head);
  return sum;
}

function generateNumbers(size: number): List<number> {
  return map(range(size), (n) => (n * 7919) % 10007);
}

function checksum(list: List<number>): number {
  return fold(list, 0, (sum, n) => (sum * 31 + n) % 1000003);
}

export function fib(n: number): number {
  return n > 1 ? fib(n - 1) + fib(n - 2) : n;
}

function splitAt(list: List<number>, size: number): readonly [List<number>, List<number>] {
  let rest = list;
  let prefix: List<number>;
  for (let remaining = size; rest !== undefined && remaining > 0; remaining -= 1) {
    prefix = { head: rest.head, tail: prefix };
    rest = rest.tail;
  }
  return [reverseOnto(prefix, undefined), rest];
}

function merge(first: List<number>, second: List<number>): List<number> {
  let [left, right] = [first, second];
  let result: List<number>;
  while (left !== undefined && right !== undefined) {
    if (left.head > right.head) {
      result = { head: right.head, tail: result };
      right = right.tail;
    } else {
      result = { head: left.head, tail: result };
      left = left.tail;
    }
  }
  return reverseOnto(result, left ?? right);
}

function sort(list: List<number>, size: number): List<number> {
  if (size <= 1) return list;
  const half = Math.floor(size / 2);
  const [front, back] = splitAt(list, half);
  return merge(sort(front, half), sort(back, size - half));
}

/** Merge-sorts `size` numbers and returns a checksum of the result. Counterpart of `sorted`. */
export function sortNumbers(size: number): number {
  return checksum(sort(generateNumbers(size), size));
}

/** The same persistent balanced tree that Bosatsu's standard library (Predef) uses. */
type Tree<Key, Item> =
  | {
      readonly height: number;
      readonly key: Key;
      readonly value: Item;
      readonly left: Tree<Key, Item>;
      readonly right: Tree<Key, Item>;
    }
  | undefined;

type Compare<Key> = (left: Key, right: Key) => number;

function createNode<Key, Item>(
  entry: { readonly key: Key; readonly value: Item },
  left: Tree<Key, Item>,
  right: Tree<Key, Item>,
): Tree<Key, Item> {
  const height = Math.max(left?.height ?? 0, right?.height ?? 0) + 1;
  return { height, key: entry.key, value: entry.value, left, right };
}

function balance<Key, Item>(
  entry: { readonly key: Key; readonly value: Item },
  left: Tree<Key, Item>,
  right: Tree<Key, Item>,
): Tree<Key, Item> {
  const heightDifference = (left?.height ?? 0) - (right?.height ?? 0);
  if (heightDifference === 2 && left !== undefined) {
    const inner = left.right;
    if (inner !== undefined && inner.height > (left.left?.height ?? 0)) {
      return createNode(
        inner,
        createNode(left, left.left, inner.left),
        createNode(entry, inner.right, right),
      );
    }
    return createNode(left, left.left, createNode(entry, inner, right));
  }
  if (heightDifference === -2 && right !== undefined) {
    const inner = right.left;
    if (inner !== undefined && inner.height > (right.right?.height ?? 0)) {
      return createNode(
        inner,
        createNode(entry, left, inner.left),
        createNode(right, inner.right, right.right),
      );
    }
    return createNode(right, createNode(entry, left, inner), right.right);
  }
  return createNode(entry, left, right);
}

function insert<Key, Item>(
  tree: Tree<Key, Item>,
  entry: { readonly key: Key; readonly value: Item },
  compare: Compare<Key>,
): Tree<Key, Item> {
  if (tree === undefined) return createNode(entry, undefined, undefined);
  const comparison = compare(entry.key, tree.key);
  if (comparison === 0) return { ...tree, value: entry.value };
  return comparison < 0
    ? balance(tree, insert(tree.left, entry, compare), tree.right)
    : balance(tree, tree.left, insert(tree.right, entry, compare));
}

function find<Key, Item>(
  start: Tree<Key, Item>,
  key: Key,
  compare: Compare<Key>,
): Item | undefined {
  let tree = start;
  while (tree !== undefined) {
    const comparison = compare(key, tree.key);
    if (comparison === 0) return tree.value;
    tree = comparison < 0 ? tree.left : tree.right;
  }
  return undefined;
}

function listEntries<Key, Item>(
  tree: Tree<Key, Item>,
  tail: List<readonly [Key, Item]>,
): List<readonly [Key, Item]> {
  if (tree === undefined) return tail;
  const entry = [tree.key, tree.value] as const;
  return listEntries(tree.left, { head: entry, tail: listEntries(tree.right, tail) });
}

function compareText(left: string, right: string): number {
  if (left < right) return -1;
  return left > right ? 1 : 0;
}

/** Counts the occurrences of each word in a tree and returns a checksum of the counts. Counterpart of `counted`. */
export function countWords(size: number): number {
  const words = map(generateNumbers(size), (n) => String(n % 1009));
  const counts = fold<string, Tree<string, number>>(words, undefined, (tree, word) =>
    insert(tree, { key: word, value: (find(tree, word, compareText) ?? 0) + 1 }, compareText),
  );
  return checksum(map(listEntries(counts, undefined), ([word, count]) => [...word].length * count));
}

/** Builds and parses a string of `key=value` pairs, and returns a checksum. Counterpart of `pairs`. */
export function parsePairs(size: number): number {
  let rest = "";
  for (let n = 0; n < size; n += 1) rest += `key${n}=value ${n * n},`;
  let sum = 0;
  for (;;) {
    const equalsIndex = rest.indexOf("=");
    const commaIndex = rest.indexOf(",", equalsIndex + 1);
    if (equalsIndex === -1 || commaIndex === -1) return sum;
    const key = rest.slice(0, equalsIndex);
    const value = rest.slice(equalsIndex + 1, commaIndex);
    rest = rest.slice(commaIndex + 1);
    sum = (((sum * 3 + [...key].length - [...value].length) % 1009) + 1009) % 1009;
  }
}

/** Scans a string by code point and counts the letter "a". Counterpart of `characters`. */
export function countCharacters(size: number): number {
  let rest = "ab👋".repeat(size);
  let count = 0;
  while (rest !== "") {
    const character = String.fromCodePoint(rest.codePointAt(0) ?? 0);
    rest = rest.slice(character.length);
    if (character === "a") count += 1;
  }
  return count;
}

/** Inserts `n` entries into a tree and returns a checksum of them. Counterpart of `filled`. */
export function fillTree(n: number): number {
  const compare = (left: number, right: number) => left - right;
  let tree: Tree<number, number>;
  for (let i = 0; i < n; i += 1) tree = insert(tree, { key: (i * 7919) % n, value: i }, compare);
  return fold(listEntries(tree, undefined), 0, (sum, [key, value]) => sum + key - value);
}
