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

/** Replaces each mark and its sample with a value, unless `read` returns `undefined`. */
export function fillMarks(text: string, read: (mark: Mark) => string | null | undefined): string {
  return text.replace(mark, (whole, of: string | undefined, column: string, between: string) => {
    const value = read({ of, column, isTight: between === "" });
    return value === undefined ? whole : literal(value);
  });
}

function literal(value: string | null): string {
  if (value === null) return "null";
  return /^\d+(\.\d+)?$/.test(value) ? value : `'${value.replaceAll("'", "''")}'`;
}
