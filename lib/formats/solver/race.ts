import * as z from "zod/mini";
import { encodeWith } from "../json/encode-with.ts";
import { stripByteOrderMark } from "../text/byte-order-mark.ts";
import { bigCountSchema, inputFileSchema } from "./solver-values.ts";
import "../json/zod-messages.ts";

/** An index into one of the document's lists. */
const listIndex = z.int().check(z.nonnegative());

/** A value as PostgreSQL prints it; `varies` replaces one that differs between runs, such as a time. */
const valueSchema = z.nullable(z.union([z.string(), z.strictObject({ varies: z.literal(true) })]));

const rowsSchema = z.array(z.array(valueSchema));

/** PostgreSQL's response to a statement. */
const responseSchema = z.union([
  z.strictObject({
    /** The server's command tag, such as `UPDATE 1`. */
    done: z.string(),
    columns: z.optional(z.array(z.string())),
    /** The rows in the order received, if the statement returns any. */
    rows: z.optional(rowsSchema),
  }),
  z.strictObject({
    /** The SQLSTATE, such as `40001`. */
    refused: z.string().check(z.regex(/^[0-9A-Z]{5}$/, "a SQLSTATE")),
    constraint: z.optional(z.string()),
  }),
]);

/** A step, as indexes: the transaction, the statement, the responses, the committed tables after it, and the next node. */
const stepSchema = z.tuple([listIndex, listIndex, listIndex, listIndex, listIndex]);

const endSchema = z.strictObject({
  /** The rules that are broken. */
  broken: z.array(listIndex),
  /** For each transaction: `ok`, the SQLSTATE that ended it, or `waits` if it waits forever. */
  ends: z.array(z.string()),
  /** For each call of an application: its HTTP status or exit code, such as `HTTP 409`. */
  statuses: z.optional(z.array(z.string())),
});

/** A group of interleavings with the same ending. `orders` counts them. */
const outcomeSchema = z.strictObject({
  ...endSchema.shape,
  orders: z.nullable(bigCountSchema),
  /** The transaction of each step in the simplest interleaving: fewest switches, then fewest waits. */
  clearest: z.array(listIndex),
});

/** The interleavings of one exploration. */
const passSchema = z.strictObject({
  /**
   * The number of all interleavings, and of those that break a rule or leave a transaction waiting. `null` if
   * undecided.
   */
  orders: z.nullable(bigCountSchema),
  broken: z.nullable(bigCountSchema),
  /** The reason that there are no counts. The nodes then hold only the interleavings that were run. */
  undecided: z.nullable(z.string()),
  /** If undecided: the nodes hold every interleaving with at most this many preemptions. */
  preemptions: z.optional(z.int().check(z.nonnegative())),
  /** The broken outcomes first, then sorted by their number of interleavings. */
  outcomes: z.array(outcomeSchema),
  start: listIndex,
});

/**
 * Every interleaving of the statements of some transactions, with a PostgreSQL server's responses. In each step, one
 * transaction sends its next statement; a transaction that waits for a lock takes no step until it is unblocked. A
 * reader walks from a level's `start` from node to node. Transactions, rules, statements and so on are referred to by
 * their indexes in the lists.
 */
export const raceSchema = z.strictObject({
  schema: z.literal("yichus.race/1"),
  source: inputFileSchema,
  title: z.string(),
  transactions: z.array(z.string()),
  /** `sql` is `null` for the default rule: the outcome must match that of a serial order. */
  rules: z.array(z.strictObject({ name: z.string(), sql: z.nullable(z.string()) })),
  levels: z.array(
    z.strictObject({
      level: z.enum(["read committed", "repeatable read", "serializable"]),
      ...passSchema.shape,
      /**
       * A second exploration, in which an autocommit write and its commit are separate steps. It is present if there
       * is such a write and the first exploration found no broken interleaving.
       */
      overlap: z.optional(passSchema),
      /** Notes that qualify the verdict, such as what was not explored. */
      notes: z.optional(z.array(z.string())),
    }),
  ),
  tables: z.array(z.strictObject({ name: z.string(), columns: z.array(z.string()) })),
  /** The distinct table contents, sorted. */
  contents: z.array(rowsSchema),
  /** The distinct states of all tables, as an outside connection reads them: an index into `contents` for each table. */
  committed: z.array(z.array(listIndex)),
  /** The state before the first step. */
  initial: listIndex,
  statements: z.array(
    z.strictObject({
      /** The statement that opened the transaction just before. It does not count as a step. */
      begin: z.optional(z.string()),
      text: z.string(),
      parameters: z.optional(z.array(valueSchema)),
    }),
  ),
  /** A step's responses, each with its transaction: none if the statement waits, several if it unblocks others. */
  answers: z.array(z.array(z.tuple([listIndex, responseSchema]))),
  /** Distinct nodes, each listed after its successors. A node is either the possible steps or an ending. */
  nodes: z.array(z.union([z.array(stepSchema), endSchema])),
});

export type Race = z.infer<typeof raceSchema>;
export type RaceLevel = Race["levels"][number];
export type RaceOutcome = z.infer<typeof outcomeSchema>;
export type RaceResponse = z.infer<typeof responseSchema>;
export type RaceValue = z.infer<typeof valueSchema>;
export type RaceStatement = Race["statements"][number];
export type RaceStep = z.infer<typeof stepSchema>;
export type RaceEnd = z.infer<typeof endSchema>;

/** Returns the canonical text, except that each list of scalars takes one line. */
export function encodeRace(race: Race): string {
  return encodeWith(raceSchema, race).replace(scalarListPattern, (list) =>
    list.replace(/\n\s*/g, " ").replace("[ ", "[").replace(/ \]$/, "]"),
  );
}

/**
 * Matches one JSON scalar. JSON strings contain no raw line feeds, so `scalarListPattern`, which spans lines, never
 * matches inside a string.
 */
const scalar = String.raw`(?:-?\d+|null|true|false|"(?:[^"\\\n]|\\.)*")`;
const scalarListPattern = new RegExp(String.raw`\[\n\s*${scalar}(?:,\n\s*${scalar})*\n\s*\]`, "g");

/** Parses a race result. Throws a Zod error that names the invalid field. */
export function decodeRace(text: string): Race {
  return raceSchema.parse(JSON.parse(stripByteOrderMark(text)));
}
