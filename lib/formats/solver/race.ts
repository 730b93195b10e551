import * as z from "zod/mini";
import { encodeWith } from "../json/encode-with.ts";
import { stripByteOrderMark } from "../text/byte-order-mark.ts";
import { bigCountSchema, inputFileSchema } from "./solver-values.ts";
import "../json/zod-messages.ts";

/** An index into one of the document's lists. */
const listIndexSchema = z.int().check(z.nonnegative());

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
  // The response to a statement that failed.
  z.strictObject({
    /** The SQLSTATE, such as `40001`. */
    refused: z.string().check(z.regex(/^[0-9A-Z]{5}$/, "a SQLSTATE")),
    constraint: z.optional(z.string()),
  }),
]);

/** A step, as indexes: the transaction, the statement, the responses, the committed tables after it, and the next node. */
const stepSchema = z.tuple([
  listIndexSchema,
  listIndexSchema,
  listIndexSchema,
  listIndexSchema,
  listIndexSchema,
]);

const endSchema = z.strictObject({
  /** The indexes of the rules that the interleaving breaks. */
  broken: z.array(listIndexSchema),
  /** For each transaction: `ok`, the SQLSTATE that ended it, or `waits` if it waits forever. */
  ends: z.array(z.string()),
  /** For each call of an application: its HTTP status or exit code, such as `HTTP 409`. */
  statuses: z.optional(z.array(z.string())),
});

/** A group of interleavings that end the same way. `orders` is the number of interleavings in the group. */
const outcomeSchema = z.strictObject({
  ...endSchema.shape,
  orders: z.nullable(bigCountSchema),
  /**
   * The simplest interleaving in the group, as the transaction index of each step. The simplest one has the fewest
   * switches between transactions, and then the fewest waits. Under the default rule, it is chosen from the group's
   * most harmful failures.
   */
  clearest: z.array(listIndexSchema),
});

/** The result of a pass, which is one exploration of the interleavings. */
const passSchema = z.strictObject({
  /**
   * The total number of interleavings. `broken` is the number that break a rule or leave a transaction waiting. Both
   * are `null` if the pass is undecided.
   */
  orders: z.nullable(bigCountSchema),
  broken: z.nullable(bigCountSchema),
  /**
   * The reason why the exploration stopped early, or `null` if it finished. After an early stop there are no counts,
   * and the nodes contain only the interleavings that were run.
   */
  undecided: z.nullable(z.string()),
  /** For an undecided pass, the nodes contain every interleaving with at most this many preemptions. */
  preemptions: z.optional(z.int().check(z.nonnegative())),
  /** The outcomes, with the broken ones first, and otherwise sorted by their number of interleavings. */
  outcomes: z.array(outcomeSchema),
  start: listIndexSchema,
});

/**
 * The result of a race: every interleaving of the statements of some transactions, with a PostgreSQL server's
 * responses. In each step, one transaction sends its next statement. A transaction that waits for a lock takes no step
 * until it is unblocked. The interleavings form a graph, and each one is a path through `nodes` that begins at a
 * level's `start`. Transactions, rules, statements and so on are referred to by their indexes in the corresponding
 * lists.
 */
export const raceSchema = z.strictObject({
  schema: z.literal("yichus.race/1"),
  source: inputFileSchema,
  title: z.string(),
  transactions: z.array(z.string()),
  /** `sql` is `null` for the default rule: the outcome must match that of a serial order. */
  rules: z.array(z.strictObject({ name: z.string(), sql: z.nullable(z.string()) })),
  /** The tables that the default rule did not compare, as `--ignore-table` named them. */
  ignoredTables: z.optional(z.array(z.string())),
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
  /**
   * The distinct database states, as seen by a connection outside the race. Each state has one index into `contents`
   * per table.
   */
  committed: z.array(z.array(listIndexSchema)),
  /** The index into `committed` of the state before the first step. */
  initial: listIndexSchema,
  statements: z.array(
    z.strictObject({
      /** The statement that opened the transaction just before. It does not count as a step. */
      begin: z.optional(z.string()),
      text: z.string(),
      parameters: z.optional(z.array(valueSchema)),
    }),
  ),
  /**
   * The distinct lists of responses that a step produces, each response paired with its transaction index. A list is
   * empty if the statement waits, and has several entries if the statement unblocks other transactions.
   */
  answers: z.array(z.array(z.tuple([listIndexSchema, responseSchema]))),
  /**
   * The distinct nodes of the graph, each listed after its successors. A node is either a list of the possible next
   * steps, or the end of an interleaving.
   */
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

/** Encodes a race result as canonical JSON, except that each list of scalars is put on one line. */
export function encodeRace(race: Race): string {
  return joinScalarLists(encodeWith(raceSchema, race));
}

/** Puts each list of scalars in an indented JSON text on one line. */
export function joinScalarLists(json: string): string {
  return json.replace(scalarListPattern, (list) =>
    list.replace(/\n\s*/g, " ").replace("[ ", "[").replace(/ \]$/, "]"),
  );
}

/**
 * Matches one JSON scalar. JSON strings contain no raw line feeds, so `scalarListPattern`, which spans lines, never
 * matches inside a string.
 */
const scalarPattern = String.raw`(?:-?\d+|null|true|false|"(?:[^"\\\n]|\\.)*")`;
const scalarListPattern = new RegExp(
  String.raw`\[\n\s*${scalarPattern}(?:,\n\s*${scalarPattern})*\n\s*\]`,
  "g",
);

/** Parses a race result. Throws a Zod error that names the invalid field. */
export function decodeRace(text: string): Race {
  return raceSchema.parse(JSON.parse(stripByteOrderMark(text)));
}
