/** A mark such as `/*stock*\/1`: the value of a column that was read before, and a sample of it. */
export type Mark = {
  /** The transaction that read the column. Only rules name one. */
  readonly of: string | undefined;
  readonly column: string;
  /** Whether the sample follows without a space. With a space, the mark may be a plain comment. */
  readonly isTight: boolean;
};

const name = String.raw`[\p{L}_][\p{L}\p{N}_$]*`;
const sample = String.raw`'(?:[^']|'')*'|-?\d+(?:\.\d+)?(?![\w.])|(?:true|false|null)\b`;
const mark = new RegExp(String.raw`/\*\s*(?:(${name})\.)?(${name})\s*\*/(\s*)(?:${sample})`, "giu");

export function marksOf(text: string): readonly Mark[] {
  return [...text.matchAll(mark)].map(([, of, column = "", between]) => {
    return { of, column, isTight: between === "" };
  });
}

/** A value in the server's text format, with the name of its type if that is known. */
export type Value = { readonly text: string | null; readonly type: string | undefined };

/** Replaces each mark and its sample with a value, unless `read` returns `undefined`. */
export function fillMarks(text: string, read: (mark: Mark) => Value | undefined): string {
  let [filled, from] = ["", 0];
  for (const { 0: whole, 1: of, 2: column = "", 3: between, index } of text.matchAll(mark)) {
    const value = read({ of, column, isTight: between === "" });
    if (value === undefined) continue;
    filled += text.slice(from, index);
    from = index + whole.length;
    const neighbors = `${filled.trimEnd().slice(-1)}${text.slice(from).trimStart().slice(0, 1)}`;
    // The comment may have been the only separator, as in `limit/*n*/1`.
    filled += `${/[\w']$/.test(filled) ? " " : ""}${literal(value, neighbors)}`;
  }
  return `${filled}${text.slice(from)}`;
}

/** Finds a name exactly, or else without regard to case, as SQL does for unquoted names. */
export function findName(names: readonly string[], wanted: string): string | undefined {
  if (names.includes(wanted)) return wanted;
  return names.find((each) => each.toLowerCase() === wanted.toLowerCase());
}

/** A smaller `bigint` behaves like an `integer`, except in a product. */
const smallMax = 2 ** 15;

/** Returns a constant with a value's text and type. It omits the cast where that changes nothing. */
function literal({ text, type }: Value, neighbors: string): string {
  if (text === null) {
    return type !== undefined && /[-+*/%]/.test(neighbors) ? `null::${type}` : "null";
  }
  const quoted = `'${text.replaceAll("'", "''")}'`;
  const numeral = text.startsWith("-") ? `(${text})` : text;
  switch (type) {
    case undefined:
    case "text":
    case "character varying":
      return quoted;
    case "boolean":
      return text === "t" ? "true" : "false";
    case "smallint":
    case "integer":
      return numeral;
    case "bigint":
      return Math.abs(Number(text)) < smallMax && !neighbors.includes("*")
        ? numeral
        : `${numeral}::bigint`;
    default:
      return type === "numeric" && text.includes(".") ? numeral : `${quoted}::${type}`;
  }
}
