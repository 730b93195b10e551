/** An isolation test in the format of PostgreSQL's own suite: sessions, their steps, and permutations of the steps. */
export type IsolationSpec = {
  readonly setup: readonly string[];
  readonly sessions: readonly SpecSession[];
  /** Lists of step names. If the file lists none, these are all possible permutations. */
  readonly permutations: readonly (readonly string[])[];
  /** Whether a permutation has conditions on when its steps complete. */
  readonly hasConditions: boolean;
};

export type SpecSession = {
  readonly name: string;
  readonly setup: string;
  readonly steps: readonly { readonly name: string; readonly sql: string }[];
};

type Token = { readonly sql: string } | { readonly word: string } | { readonly condition: string };

const tokenPattern = /#[^\n]*|\{((?:[^{}]|\{[^{}]*\})*)\}|"([^"]*)"|\(([^)]*)\)|([\w.-]+)/g;

/** Parses a `.spec` file. Throws if it contains anything other than sessions, steps and permutations. */
export function readSpec(text: string): IsolationSpec {
  const remaining = tokenize(text);
  const setup: string[] = [];
  const sessions: { name: string; setup: string; steps: { name: string; sql: string }[] }[] = [];
  const permutations: string[][] = [];
  let hasConditions = false;
  const next = (tokenKind: "sql" | "word"): string => {
    const token: Readonly<Record<string, string>> = remaining.shift() ?? {};
    const value = token[tokenKind];
    if (value === undefined) throw new Error(`${JSON.stringify(token)} is no ${tokenKind}`);
    return value;
  };
  const readers: Readonly<Record<string, () => void>> = {
    session: () => sessions.push({ name: next("word"), setup: "", steps: [] }),
    setup: () => {
      const session = sessions.at(-1);
      if (session === undefined) setup.push(next("sql"));
      else session.setup = next("sql");
    },
    teardown: () => next("sql"),
    step: () => sessions.at(-1)?.steps.push({ name: next("word"), sql: next("sql") }),
    permutation: () => {
      const end = remaining.findIndex(isPermutation);
      const permutationTokens = remaining.splice(0, end < 0 ? remaining.length : end);
      permutations.push(permutationTokens.flatMap((it) => ("word" in it ? it.word : [])));
      hasConditions ||= permutationTokens.some((it) => "condition" in it);
    },
  };
  while (remaining.length > 0) {
    const kind = next("word");
    const read = readers[kind];
    if (read === undefined) throw new Error(`a spec has no ${kind}`);
    read();
  }
  const stepNames = sessions.map(({ steps }) => steps.map(({ name }) => name));
  return {
    setup,
    sessions,
    permutations: permutations.length > 0 ? permutations : listPermutations(stepNames),
    hasConditions,
  };
}

function tokenize(text: string): Token[] {
  return [...text.matchAll(tokenPattern)].flatMap(
    ([match, sql, quoted, condition, word]): Token[] => {
      if (sql !== undefined) return [{ sql: sql.trim() }];
      if (condition !== undefined) return [{ condition }];
      const name = quoted ?? word;
      return name === undefined || match.startsWith("#") ? [] : [{ word: name }];
    },
  );
}

function isPermutation(token: Token): boolean {
  return "word" in token && token.word === "permutation";
}

function listPermutations(
  remaining: readonly (readonly string[])[],
): readonly (readonly string[])[] {
  if (remaining.every((steps) => steps.length === 0)) return [[]];
  return remaining.flatMap(([first, ...rest], index) =>
    first === undefined
      ? []
      : listPermutations(remaining.with(index, rest)).map((permutation) => [first, ...permutation]),
  );
}

/**
 * Parses the expected output into the events of each permutation: `s1`, `s2 waits`, `s2 goes on`, and error messages.
 * The output of older servers does not say which of two steps failed, so errors are separate events. The events are
 * sorted, since the order of the lines varies.
 */
export function readExpected(text: string): readonly (readonly string[])[] {
  const sections = text.split(/^starting permutation: .*\n/m).slice(1);
  return sections.map((section) =>
    section.includes("invalid permutation detected") ? ["invalid"] : parseEvents(section).sort(),
  );
}

function parseEvents(section: string): string[] {
  const events: string[] = [];
  for (const line of section.split("\n")) {
    const step = /^step (\S+?): (<\.\.\. completed>)?/.exec(line);
    if (step !== null) events.push(`${step[1]}${step[2] === undefined ? "" : " goes on"}`);
    // A multi-line statement has this marker on its last line.
    if (line.endsWith("<waiting ...>")) events.push(`${events.pop()} waits`);
    const error = /^(?:error in steps? [^:]*: )?(?:\S+: )?(?:ERROR|FATAL): +(.*)$/.exec(line);
    if (error?.[1] !== undefined) events.push(error[1]);
  }
  return events;
}
