/** A statement with the line that it begins on. */
export type FileStatement = { readonly text: string; readonly line: number };

export type ScriptStatement = FileStatement & {
  /** The statement's first few words outside parentheses, in lowercase. */
  readonly leadingWords: readonly string[];
  /** The rows that follow `COPY … FROM stdin`. */
  readonly copyData?: string;
};

export type FileTransaction = {
  readonly line: number;
  readonly name: string;
  /** How many times the transaction is retried after a serialization failure or a deadlock. */
  readonly retries: number;
  readonly statements: readonly ScriptStatement[];
};

/** A parsed race file, which is a SQL script that marker comments divide into sections. */
export type RaceFile = {
  readonly title: string;
  readonly setup: readonly ScriptStatement[];
  readonly transactions: readonly FileTransaction[];
  readonly rules: readonly (FileStatement & { readonly name: string })[];
};

/** An error or a warning about a race file, with its line number. */
export type FileProblem = { readonly line: number; readonly message: string };
