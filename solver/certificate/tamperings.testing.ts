/** A document with one change, and a description of that change. */
export type Tampering = {
  readonly pointer: string;
  readonly description: string;
  readonly json: unknown;
};

/** Groups of schema values that can replace one another. */
const tagFamilies: readonly (readonly string[])[] = [
  ["admitted", "deferred", "inconclusive"],
  ["escrow", "search"],
  ["greedy", "maximum"],
  ["at_least", "at_most"],
  ["debits", "credits"],
  ["table", "sorted prefix", "bound"],
  ["verified", "drift", "not run"],
  ["start", "witness", "reverse", "debits first", "subset"],
  ["the batch", "the other admitted"],
  ["unknown key", "search bound exhausted", "model drift", "no implementing write"],
];

/**
 * Yields every small change to a document. It changes numbers by one, replaces strings, tags and booleans, and sets
 * values to null. It also removes, duplicates and moves list items, removes fields, and copies fields from other
 * items.
 */
export function* generateTamperings(json: unknown): Generator<Tampering> {
  for (const { path, value } of walkJson(json, [])) {
    const pointer = path.map((name) => `/${name}`).join("");
    for (const replacement of getReplacements(value)) {
      yield {
        pointer,
        description: JSON.stringify(replacement),
        json: updateAtPath(json, path, () => replacement),
      };
    }
    for (const [name, description, editedValue] of generateStructuralEdits(value)) {
      const childPointer = name === undefined ? pointer : `${pointer}/${name}`;
      yield {
        pointer: childPointer,
        description,
        json: updateAtPath(json, path, () => editedValue),
      };
    }
  }
}

type JsonNode = { readonly path: readonly string[]; readonly value: unknown };

function* walkJson(value: unknown, path: readonly string[]): Generator<JsonNode> {
  yield { path, value };
  if (typeof value !== "object" || value === null) return;
  for (const [name, part] of Object.entries(value)) yield* walkJson(part, [...path, name]);
}

/** Returns replacements for a value. */
function getReplacements(value: unknown): readonly unknown[] {
  if (value === null) return ["0", "t1", 0, { count: 0, ids: [] }];
  if (typeof value === "boolean") return [!value, null];
  if (typeof value === "number") return [value + 1, value - 1, null];
  if (typeof value !== "string") return [null];
  if (/^-?\d+$/.test(value)) return [String(BigInt(value) + 1n), String(BigInt(value) - 1n), null];
  const family = tagFamilies.find((each) => each.includes(value)) ?? [`${value}x`, ""];
  return [...family.filter((tag) => tag !== value), null];
}

type StructuralEdit = readonly [childPath: string | undefined, description: string, value: unknown];

/** Yields the list or object with one part removed, added or moved. */
function* generateStructuralEdits(value: unknown): Generator<StructuralEdit> {
  if (Array.isArray(value)) yield* generateListEdits(value);
  else if (typeof value === "object" && value !== null) {
    for (const name of Object.keys(value)) {
      const rest = Object.entries(value).filter(([other]) => other !== name);
      yield [name, "removed", Object.fromEntries(rest)];
    }
  }
}

function* generateListEdits(list: readonly unknown[]): Generator<StructuralEdit> {
  for (const [index, item] of list.entries()) {
    yield [String(index), "removed", list.toSpliced(index, 1)];
    yield [undefined, `${index} twice`, list.toSpliced(index, 0, item)];
    if (index < list.length - 1)
      yield [undefined, `${index} last`, [...list.toSpliced(index, 1), item]];
    for (const [name, part] of getMissingFields(item, list)) {
      const filled = Object.assign({}, item, { [name]: part });
      yield [`${index}/${name}`, "copied from another item", list.with(index, filled)];
    }
  }
}

/** Returns the fields that other items of the list have but this item lacks. */
function getMissingFields(item: unknown, list: readonly unknown[]): ReadonlyMap<string, unknown> {
  const missing = new Map<string, unknown>();
  if (typeof item !== "object" || item === null) return missing;
  for (const other of list) {
    if (typeof other !== "object" || other === null) continue;
    for (const [name, part] of Object.entries(other)) if (!(name in item)) missing.set(name, part);
  }
  return missing;
}

/** Returns a copy with another value at an existing pointer; `undefined` removes the value. */
export function withValue(json: unknown, pointer: string, value: unknown): unknown {
  return updateAtPath(json, pointer.split("/").slice(1), () => value);
}

function updateAtPath(
  json: unknown,
  path: readonly string[],
  change: (value: unknown) => unknown,
): unknown {
  const [name, ...rest] = path;
  if (name === undefined) return change(json);
  if (Array.isArray(json))
    return json.with(Number(name), updateAtPath(json[Number(name)], rest, change));
  if (typeof json !== "object" || json === null) throw new Error(`nothing at ${name}`);
  if (!Object.hasOwn(json, name)) return json;
  return { ...json, [name]: updateAtPath(Reflect.get(json, name), rest, change) };
}
