// Many APIs refuse a request with the status 200, and say so only in the body, as in `{"ok": false}`. Strings and
// numbers may differ between correct responses, so they are kept apart, for `response-values.ts`.

import { shortenMiddle } from "./abridge.ts";

/** What a response has at each path. The items of a list share one path. Only `header` and `cookie` start with a letter. */
export type ResponseStructure = ReadonlyMap<string, PathContent>;

type PathContent = {
  /** Descriptions such as `false` or `the member error`. */
  readonly parts: Set<string>;
  readonly values: Set<string | number>;
};

type StructureDifference = { readonly path: string; readonly text: string };

const partCharactersMax = 60;

export function readStructure(
  documents: readonly unknown[],
  metadata: Record<"header" | "cookie", Readonly<Record<string, string>>>,
): ResponseStructure {
  const structure = new Map<string, PathContent>();
  const pending = [
    ...documents.map((value) => ({ path: "", value })),
    ...Object.entries(metadata).map(([path, value]) => ({ path, value })),
  ];
  for (const { path, value } of pending) {
    const { parts, values }: PathContent = structure.get(path) ?? {
      parts: new Set(),
      values: new Set(),
    };
    structure.set(path, { parts, values });
    parts.add(describeValue(value));
    if (typeof value === "string" || typeof value === "number") values.add(value);
    for (const [name, member] of listMembers(value)) {
      if (name !== "[]") parts.add(`the ${path in metadata ? path : "member"} ${name.slice(1)}`);
      pending.push({ path: `${path}${name}`, value: member });
    }
  }
  return structure;
}

/** Lists the paths that both responses have, and at which they differ. Any other path shows in its parent. */
export function listStructureDifferences(
  actual: ResponseStructure | undefined,
  expected: ResponseStructure | undefined,
): readonly StructureDifference[] {
  return [...(actual ?? [])].flatMap(([path, { parts }]) => {
    const expectedParts = expected?.get(path)?.parts ?? parts;
    const added = [...parts].filter((part) => !expectedParts.has(part));
    const removed = [...expectedParts].filter((part) => !parts.has(part));
    if (added.length + removed.length === 0) return [];
    const change = `${formatParts(added)} instead of ${formatParts(removed)}`;
    return { path, text: `gets ${change} in ${formatPlace(path)}` };
  });
}

export function formatPlace(path: string): string {
  if (path === "") return "its response";
  if (/^\w+$/.test(path)) return `its ${path}s`;
  return /^\w/.test(path)
    ? `the ${path.replace(".", " ")}`
    : `the member ${path.replace(/^\./, "")}`;
}

/** Returns each member or item with its segment of a path. A name with a digit may be an id. */
function listMembers(value: unknown): readonly (readonly [string, unknown])[] {
  if (Array.isArray(value)) return value.map((item) => ["[]", item]);
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).map(([name, member]) => [
    /\d/.test(name) ? ".#" : `.${name}`,
    member,
  ]);
}

function describeValue(value: unknown): string {
  if (value === null || typeof value === "boolean") return String(value);
  if (Array.isArray(value)) return value.length === 0 ? "an empty list" : "a list with items";
  return typeof value === "object" ? "an object" : "a value";
}

function formatParts(parts: readonly string[]): string {
  return shortenMiddle(parts.toSorted().join(", ") || "nothing", partCharactersMax);
}
