/** A program that a query names, and the rest of that query. */
export type NamedProgram = {
  /** The name as the query has it, such as "yichus race". */
  readonly name: string;
  /** The addresses of the program's manuals, each of which opens with its quick start. */
  readonly manuals: readonly string[];
  readonly rest: string;
};

const manuals: Readonly<Record<string, readonly string[]>> = {
  receipts: ["docs/receipts/"],
  evenly: ["docs/evenly/"],
  yichus: ["docs/admit/", "docs/race/", "docs/interleave/"],
};

/** A name inside a longer word, a path or a file name does not count. */
const namePattern =
  /(?<![\w@/.-])(receipts|evenly|yichus)(?:(?<=yichus)\s+(admit|race|interleave))?(?![\w/-]|\.\w)/i;

/** Finds the first program that a query names, also in a sentence without spaces. */
export function findProgram(query: string): NamedProgram | undefined {
  const text = query.normalize("NFKC");
  const [name, program = "", command] = namePattern.exec(text) ?? [];
  if (name === undefined) return undefined;
  return {
    name,
    manuals: command ? [`docs/${command.toLowerCase()}/`] : (manuals[program.toLowerCase()] ?? []),
    rest: text.replace(namePattern, " "),
  };
}
