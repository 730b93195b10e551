import * as z from "zod/mini";
import { withoutMark } from "./byte-order-mark.ts";
import { encodeWith } from "./encode-with.ts";
import { bigCount, file } from "./solver-values.ts";
import "./zod-words.ts";

/** A place in one of the lists of the document, from 0. */
const place = z.int().check(z.nonnegative());

/** A value as PostgreSQL writes it; `varies` stands for one that is another in every run, such as a time. */
const value = z.nullable(z.union([z.string(), z.strictObject({ varies: z.literal(true) })]));

const rows = z.array(z.array(value));

/** What PostgreSQL answered to a statement. */
const answer = z.union([
  z.strictObject({
    /** In the server's words, such as `UPDATE 1`. */
    done: z.string(),
    columns: z.optional(z.array(z.string())),
    /** As they came, where the statement gives any. */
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
  /** Of each transaction: `ok`, the SQLSTATE that ended it, or `waits` where it waits for ever. */
  ends: z.array(z.string()),
});

/** Orders that end alike. */
const outcome = z.strictObject({
  ...end.shape,
  orders: z.nullable(bigCount),
  /** Who goes, turn by turn, in the clearest of them: fewest changes of who goes, then fewest who wait. */
  clearest: z.array(place),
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
  /** `sql` is `null` for the rule of a race that has none of its own: it ends as one after the other would. */
  rules: z.array(z.strictObject({ name: z.string(), sql: z.nullable(z.string()) })),
  levels: z.array(
    z.strictObject({
      level: z.enum(["read committed", "repeatable read", "serializable"]),
      /** All orders, and those that break a rule or leave somebody waiting; `null` where not decided. */
      orders: z.nullable(bigCount),
      broken: z.nullable(bigCount),
      /** Why there are no counts; the nodes then hold only orders that were run. */
      undecided: z.nullable(z.string()),
      /** The broken ones first, then by their numbers of orders. */
      outcomes: z.array(outcome),
      start: place,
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
      /** What opened the transaction just before, which is no turn of its own. */
      begin: z.optional(z.string()),
      text: z.string(),
      parameters: z.optional(z.array(value)),
    }),
  ),
  /** Of a turn: whose answer, and what. None where the statement waits; more where it lets others go on. */
  answers: z.array(z.array(z.tuple([place, answer]))),
  /** Equal ones once, each after all that it leads to: the turns that are possible there, or how it ended. */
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

/** The document's one text: as that of all others, but for lists of plain values, which take one line. */
export function encodeRace(race: Race): string {
  return encodeWith(raceSchema, race).replace(plainList, (list) =>
    list.replace(/\n\s*/g, " ").replace("[ ", "[").replace(/ \]$/, "]"),
  );
}

/** No text holds a line feed of its own in JSON, so what spans lines is no part of one. */
const scalar = String.raw`(?:-?\d+|null|true|false|"(?:[^"\\\n]|\\.)*")`;
const plainList = new RegExp(String.raw`\[\n\s*${scalar}(?:,\n\s*${scalar})*\n\s*\]`, "g");

/** Reads a document's text. Throws a zod error that names the field. */
export function decodeRace(text: string): Race {
  return raceSchema.parse(JSON.parse(withoutMark(text)));
}
