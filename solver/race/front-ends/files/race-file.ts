import type { FileStatement, ScriptStatement } from "../../sql/script.ts";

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
