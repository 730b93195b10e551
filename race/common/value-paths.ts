// One random value in a JSON document or an array must not hide the rest of it from comparisons. A path names a part
// of such a value: `/"name"` is an object member, `/[]` is every array element, and `/*` is every member with a random
// key. In addition, `/keys` marks an object that has random keys, and `/stable-key "name"` marks a key of that object
// that is not random.

import { tryParseJson } from "@receipts/formats/json/try-parse-json.ts";

/** A parsed value. A leaf is its source text, so that no digit of a number is lost. */
type ValueNode = string | readonly ValueNode[] | ReadonlyMap<string, ValueNode>;

const variesMarker = '"(varies)"';

/**
 * Returns the paths at which two values differ. Returns `undefined` unless both are JSON documents or arrays whose top
 * levels can be matched.
 */
export function findVaryingPaths(one: string, other: string): readonly string[] | undefined {
  const [first, second] = [parse(one), parse(other)];
  if (first === undefined || second === undefined) return undefined;
  const paths = findDifferences(first, second, "$");
  return paths.includes("$") ? undefined : paths;
}

/** Returns a value with the parts at the varying paths replaced. */
export function maskPaths(value: string, isVarying: (path: string) => boolean): string {
  const root = parse(value);
  if (root === undefined) return value;
  const isJson = tryParseJson(value) !== undefined;
  const print = (node: ValueNode, path: string): string => {
    if (isVarying(path)) return variesMarker;
    if (typeof node === "string") return node;
    if (isList(node)) {
      const items = node.map((item) => print(item, `${path}/[]`));
      return isJson ? `[${items.join(", ")}]` : `{${items.join(",")}}`;
    }
    const hasRandomKeys = isVarying(`${path}/keys`);
    const members = [...node].map(([key, member]) =>
      hasRandomKeys && !isVarying(`${path}/stable-key ${key}`)
        ? `${variesMarker}: ${print(member, `${path}/*`)}`
        : `${key}: ${print(member, `${path}/${key}`)}`,
    );
    return `{${(hasRandomKeys ? members.sort() : members).join(", ")}}`;
  };
  return print(root, "$");
}

/** Lists the path and the text of each leaf and each key in a value. A value that is neither JSON nor an array is one leaf. */
export function listValueParts(value: string): readonly (readonly [string, string])[] {
  const list = (node: ValueNode, path: string): readonly (readonly [string, string])[] => {
    if (typeof node === "string") return [[path, node]];
    if (isList(node)) return node.flatMap((item) => list(item, `${path}/[]`));
    return [...node].flatMap(([key, member]) => [
      ...list(key, `${path}/keys`),
      ...list(member, `${path}/${key}`),
    ]);
  };
  return list(parse(value) ?? value, "$");
}

function findDifferences(one: ValueNode, other: ValueNode, path: string): readonly string[] {
  if (typeof one === "string" || typeof other === "string") return one === other ? [] : [path];
  if (isList(one) || isList(other)) {
    if (!isList(one) || !isList(other) || one.length !== other.length) return [path];
    return one.flatMap((item, index) => findDifferences(item, other[index] ?? "", `${path}/[]`));
  }
  if (one.size !== other.size) return [path];
  const shared = [...one].filter(([key]) => other.has(key));
  const sharedDifferences = shared.flatMap(([key, member]) =>
    findDifferences(member, other.get(key) ?? "", `${path}/${key}`),
  );
  if (shared.length === one.size) return sharedDifferences;
  // Members with random keys cannot be matched exactly, so they are sorted by their contents and then paired.
  const [first, second] = [getExclusiveMembers(one, other), getExclusiveMembers(other, one)];
  return [
    `${path}/keys`,
    ...shared.map(([key]) => `${path}/stable-key ${key}`),
    ...sharedDifferences,
    ...first.flatMap((member, index) => findDifferences(member, second[index] ?? "", `${path}/*`)),
  ];
}

function getExclusiveMembers(
  members: ReadonlyMap<string, ValueNode>,
  others: ReadonlyMap<string, ValueNode>,
): readonly ValueNode[] {
  const flatten = (node: ValueNode): string =>
    typeof node === "string" ? node : [...node.values()].map(flatten).join();
  const exclusive = [...members].flatMap(([key, member]) => (others.has(key) ? [] : [member]));
  return exclusive.sort(
    (one, other) => Number(flatten(one) > flatten(other)) - Number(flatten(one) < flatten(other)),
  );
}

function isList(node: ValueNode): node is readonly ValueNode[] {
  return Array.isArray(node);
}

/** Parses a JSON object, a JSON array, or a PostgreSQL array of one dimension. */
function parse(text: string): ValueNode | undefined {
  if (!/^\s*[[{]/.test(text)) return undefined;
  const tokens = text.match(/"(?:[^"\\]|\\[\s\S])*"|[[\]{}]|[^\s[\]{},:"]+/g) ?? [];
  if (tryParseJson(text) !== undefined) return takeValue(tokens.reverse());
  const inner = /^\{([\s\S]*)\}$/.exec(text)?.[1];
  const items = inner?.match(/"(?:[^"\\]|\\[\s\S])*"|[^{},"]+/g);
  return items?.join() === inner && items ? [...items] : undefined;
}

/** Takes one value from the end of a reversed list of valid tokens. */
function takeValue(tokens: string[]): ValueNode {
  const token = tokens.pop() ?? "";
  if (token !== "[" && token !== "{") return token;
  const items: ValueNode[] = [];
  while (tokens.at(-1) !== "]" && tokens.at(-1) !== "}") items.push(takeValue(tokens));
  tokens.pop();
  if (token === "[") return items;
  return new Map(
    items.flatMap((key, index) => (index % 2 === 0 ? [[String(key), items[index + 1] ?? ""]] : [])),
  );
}
