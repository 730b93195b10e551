import * as z from "zod/mini";
import { encodeWith } from "../json/encode-with.ts";
import { withoutMark } from "../text/byte-order-mark.ts";
import { bigCount, file } from "./solver-values.ts";
import "../json/zod-words.ts";

/** An index into one of the document's lists. */
const place = z.int().check(z.nonnegative());

/** A value as PostgreSQL prints it; `varies` replaces one that differs between runs, such as a time. */
const value = z.nullable(z.union([z.string(), z.strictObject({ varies: z.literal(true) })]));

const rows = z.array(z.array(value));

/** What PostgreSQL answered to a statement. */
const answer = z.union([
  z.strictObject({
    /** In the server's words, such as `UPDATE 1`. */
    done: z.string(),
    columns: z.optional(z.array(z.string())),
    /** The rows in the order received, if the statement returns any. */
    rows: z.optional(rows),
  }),
  z.strictObject({
    /** The SQLSTATE, such as `40001`. */
    refused: z.string().check(z.regex(/^[0-9A-Z]{5}$/, "a SQLSTATE")),
    constraint: z.optional(z.string()),
  }),
]);

/** A turn: who takes it, the statement, the answers, the committed tables after it, the next node. */
const turn = z.tuple([place, place, place, place, place]);

const end = z.strictObject({
  /** The rules that are broken. */
  broken: z.array(place),
  /** For each transaction: `ok`, the SQLSTATE that ended it, or `waits` where it waits for ever. */
  ends: z.array(z.string()),
  /** For each call of an application: its HTTP status or exit code, such as `HTTP 409`. */
  statuses: z.optional(z.array(z.string())),
});

/** Orders that end alike. */
const outcome = z.strictObject({
  ...end.shape,
  orders: z.nullable(bigCount),
  /** The transaction of each turn in the clearest order: fewest switches, then fewest waits. */
  clearest: z.array(place),
});

/** The orders of one exploration. */
const pass = z.strictObject({
  /** All orders, and those that break a rule or leave somebody waiting; `null` where not decided. */
  orders: z.nullable(bigCount),
  broken: z.nullable(bigCount),
  /** Why there are no counts; the nodes then hold only orders that were run. */
  undecided: z.nullable(z.string()),
  /** Where not decided: the nodes hold every order with at most this many preemptions. */
  preemptions: z.optional(z.int().check(z.nonnegative())),
  /** The broken ones first, then by their numbers of orders. */
  outcomes: z.array(outcome),
  start: place,
});

/**
 * Every order of the statements of some transactions, as a PostgreSQL server answered them. In a turn one
 * transaction sends its next statement; one that waits for a lock has no turn until it may go on. Whoever
 * reads walks from the `start` of a level from node to node. Transactions, rules, statements and so on are
 * named by their places in the lists.
 */
export const raceSchema = z.strictObject({
  schema: z.literal("yichus.race/1"),
  source: file,
  title: z.string(),
  transactions: z.array(z.string()),
  /** `sql` is `null` for the default rule: the outcome must match that of a serial order. */
  rules: z.array(z.strictObject({ name: z.string(), sql: z.nullable(z.string()) })),
  levels: z.array(
    z.strictObject({
      level: z.enum(["read committed", "repeatable read", "serializable"]),
      ...pass.shape,
      /**
       * A second exploration, in which an autocommit write and its commit are separate turns. It is present if
       * there is such a write and the first exploration found no broken order.
       */
      overlap: z.optional(pass),
      /** Sentences that qualify the verdict, such as what was not explored. */
      notes: z.optional(z.array(z.string())),
    }),
  ),
  tables: z.array(z.strictObject({ name: z.string(), columns: z.array(z.string()) })),
  /** Different contents of tables, sorted. */
  contents: z.array(rows),
  /** Different states of all tables, as a connection outside reads them: for each table its contents. */
  committed: z.array(z.array(place)),
  /** The state before the first turn. */
  initial: place,
  statements: z.array(
    z.strictObject({
      /** The statement that opened the transaction just before; it does not count as a turn. */
      begin: z.optional(z.string()),
      text: z.string(),
      parameters: z.optional(z.array(value)),
    }),
  ),
  /** A turn's answers, each with its transaction: none if the statement waits, several if it unblocks others. */
  answers: z.array(z.array(z.tuple([place, answer]))),
  /** Distinct nodes, each listed after its successors. A node is the possible turns, or an ending. */
  nodes: z.array(z.union([z.array(turn), end])),
});

export type Race = z.infer<typeof raceSchema>;
export type RaceLevel = Race["levels"][number];
export type RaceOutcome = z.infer<typeof outcome>;
export type RaceAnswer = z.infer<typeof answer>;
export type RaceValue = z.infer<typeof value>;
export type RaceStatement = Race["statements"][number];
export type RaceTurn = z.infer<typeof turn>;
export type RaceEnd = z.infer<typeof end>;

/** Returns the canonical text, except that each list of scalars takes one line. */
export function encodeRace(race: Race): string {
  return encodeWith(raceSchema, race).replace(plainList, (list) =>
    list.replace(/\n\s*/g, " ").replace("[ ", "[").replace(/ \]$/, "]"),
  );
}

/** JSON strings contain no raw line feeds, so a match that spans lines is never inside one. */
const scalar = String.raw`(?:-?\d+|null|true|false|"(?:[^"\\\n]|\\.)*")`;
const plainList = new RegExp(String.raw`\[\n\s*${scalar}(?:,\n\s*${scalar})*\n\s*\]`, "g");

/** Reads a document's text. Throws a zod error that names the field. */
export function decodeRace(text: string): Race {
  return raceSchema.parse(JSON.parse(withoutMark(text)));
}
