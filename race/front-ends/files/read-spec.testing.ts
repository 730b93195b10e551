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
  const takeToken = (tokenKind: "sql" | "word"): string => {
    const token: Readonly<Record<string, string>> = remaining.shift() ?? {};
    const value = token[tokenKind];
    if (value === undefined) throw new Error(`${JSON.stringify(token)} is no ${tokenKind}`);
    return value;
  };
  const readers: Readonly<Record<string, () => void>> = {
    session: () => sessions.push({ name: takeToken("word"), setup: "", steps: [] }),
    setup: () => {
      const session = sessions.at(-1);
      if (session === undefined) setup.push(takeToken("sql"));
      else session.setup = takeToken("sql");
    },
    teardown: () => takeToken("sql"),
    step: () => sessions.at(-1)?.steps.push({ name: takeToken("word"), sql: takeToken("sql") }),
    permutation: () => {
      const end = remaining.findIndex(isPermutationKeyword);
      const permutationTokens = remaining.splice(0, end < 0 ? remaining.length : end);
      permutations.push(permutationTokens.flatMap((token) => ("word" in token ? token.word : [])));
      hasConditions ||= permutationTokens.some((token) => "condition" in token);
    },
  };
  while (remaining.length > 0) {
    const kind = takeToken("word");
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

function isPermutationKeyword(token: Token): boolean {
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
 * Parses the expected output into the events of each permutation. For a step `s1`, the events are `s1` (it completed),
 * `s1 waits` and `s1 resumes`. The output of older servers does not say which of two steps failed, so each error
 * message is a separate event. The events are sorted, since the order of the lines varies.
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
    if (step !== null) events.push(`${step[1]}${step[2] === undefined ? "" : " resumes"}`);
    // A multi-line statement has this marker on its last line.
    if (line.endsWith("<waiting ...>")) events.push(`${events.pop()} waits`);
    const error = /^(?:error in steps? [^:]*: )?(?:\S+: )?(?:ERROR|FATAL): +(.*)$/.exec(line);
    if (error?.[1] !== undefined) events.push(error[1]);
  }
  return events;
}
