// One random value in a JSON document or an array must not hide the rest of it from comparisons. A path names
// a part of such a value: `/"name"` is a member, `/[]` every element, `/*` every member with a random key.

/** A parsed value. A leaf is its source text, so that no digit of a number is lost. */
type Node = string | readonly Node[] | ReadonlyMap<string, Node>;

const varies = '"(varies)"';

/** Returns the paths at which two values differ; `undefined` unless both are documents or arrays. */
export function varyingPaths(one: string, other: string): readonly string[] | undefined {
  const [first, second] = [parse(one), parse(other)];
  if (first === undefined || second === undefined) return undefined;
  const paths = differences(first, second, "$");
  return paths.includes("$") ? undefined : paths;
}

/** Returns a value with the parts at the varying paths replaced. */
export function maskPaths(value: string, isVarying: (path: string) => boolean): string {
  const root = parse(value);
  if (root === undefined) return value;
  const isJson = isJsonText(value);
  const print = (node: Node, path: string): string => {
    if (isVarying(path)) return varies;
    if (typeof node === "string") return node;
    if (isList(node)) {
      const items = node.map((item) => print(item, `${path}/[]`));
      return isJson ? `[${items.join(", ")}]` : `{${items.join(",")}}`;
    }
    const hasRandomKeys = isVarying(`${path}/keys`);
    const members = [...node].map(([key, member]) =>
      hasRandomKeys && !isVarying(`${path}/keeps ${key}`)
        ? `${varies}: ${print(member, `${path}/*`)}`
        : `${key}: ${print(member, `${path}/${key}`)}`,
    );
    return `{${(hasRandomKeys ? members.sort() : members).join(", ")}}`;
  };
  return print(root, "$");
}

function differences(one: Node, other: Node, path: string): readonly string[] {
  if (typeof one === "string" || typeof other === "string") return one === other ? [] : [path];
  if (isList(one) || isList(other)) {
    if (!isList(one) || !isList(other) || one.length !== other.length) return [path];
    return one.flatMap((item, at) => differences(item, other[at] ?? "", `${path}/[]`));
  }
  if (one.size !== other.size) return [path];
  const shared = [...one].filter(([key]) => other.has(key));
  const inShared = shared.flatMap(([key, member]) =>
    differences(member, other.get(key) ?? "", `${path}/${key}`),
  );
  if (shared.length === one.size) return inShared;
  // Members with random keys cannot be matched exactly, so they are paired in the order of their contents.
  const [first, second] = [membersOnlyIn(one, other), membersOnlyIn(other, one)];
  return [
    `${path}/keys`,
    ...shared.map(([key]) => `${path}/keeps ${key}`),
    ...inShared,
    ...first.flatMap((member, at) => differences(member, second[at] ?? "", `${path}/*`)),
  ];
}

function membersOnlyIn(
  members: ReadonlyMap<string, Node>,
  others: ReadonlyMap<string, Node>,
): readonly Node[] {
  const flat = (node: Node): string =>
    typeof node === "string" ? node : [...node.values()].map(flat).join();
  const own = [...members].flatMap(([key, member]) => (others.has(key) ? [] : [member]));
  return own.sort(
    (one, other) => Number(flat(one) > flat(other)) - Number(flat(one) < flat(other)),
  );
}

function isList(node: Node): node is readonly Node[] {
  return Array.isArray(node);
}

/** Parses a JSON object, a JSON array, or a PostgreSQL array of one dimension. */
function parse(text: string): Node | undefined {
  if (!/^\s*[[{]/.test(text)) return undefined;
  const tokens = text.match(/"(?:[^"\\]|\\[\s\S])*"|[[\]{}]|[^\s[\]{},:"]+/g) ?? [];
  if (isJsonText(text)) return take(tokens.reverse());
  const inner = /^\{([\s\S]*)\}$/.exec(text)?.[1];
  const items = inner?.match(/"(?:[^"\\]|\\[\s\S])*"|[^{},"]+/g);
  return items?.join() === inner && items ? [...items] : undefined;
}

function isJsonText(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** Takes one value from the end of a reversed list of valid tokens. */
function take(tokens: string[]): Node {
  const token = tokens.pop() ?? "";
  if (token !== "[" && token !== "{") return token;
  const items: Node[] = [];
  while (tokens.at(-1) !== "]" && tokens.at(-1) !== "}") items.push(take(tokens));
  tokens.pop();
  if (token === "[") return items;
  return new Map(
    items.flatMap((key, at) => (at % 2 === 0 ? [[String(key), items[at + 1] ?? ""]] : [])),
  );
}
