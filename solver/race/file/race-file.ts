/** A statement with the line that it begins on. */
type FileStatement = { readonly text: string; readonly line: number };

export type ScriptStatement = FileStatement & {
  /** Its first words outside parentheses, in lower case. */
  readonly words: readonly string[];
  /** The rows that follow `COPY … FROM stdin`. */
  readonly data?: string;
};

export type FileTransaction = {
  readonly line: number;
  readonly name: string;
  /** How often it is retried after a serialization failure or a deadlock. */
  readonly retries: number;
  readonly statements: readonly ScriptStatement[];
};

/** A parsed race file: SQL whose parts are marked by comments. */
export type RaceFile = {
  readonly title: string;
  readonly setup: readonly ScriptStatement[];
  readonly transactions: readonly FileTransaction[];
  readonly rules: readonly (FileStatement & { readonly name: string })[];
};

/** What is wrong with a file, and where. */
export type FileProblem = { readonly line: number; readonly message: string };
