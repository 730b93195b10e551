import type { RaceLabels, WatchedColumn } from "../race-label-types.ts";
import { ledgerRaceLabels } from "./ledger-race-labels.ts";

const voucher: RaceLabels = {
  statements: [
    { prefix: "select", next: "checks", done: "sees # used", noRows: "sees none" },
    { prefix: "insert", next: "redeems it", done: "redeems it", noRows: "stops" },
  ],
  failing: { one: "redeems the voucher twice", many: "redeem the voucher twice" },
  broken: "Redeemed twice.",
  passed: "Redeemed once.",
  watched: [{ column: "uses.buyer", label: "used by" }],
};

const lastTicket: RaceLabels = {
  statements: [
    { prefix: "select", next: "reads stock", done: "sees #", noRows: "sees none" },
    { prefix: "update", next: "takes one", done: "takes one", noRows: "takes none" },
    { prefix: "insert", next: "pays", done: "pays", noRows: "leaves" },
  ],
  failing: { one: "sells the ticket twice", many: "sell the ticket twice" },
  broken: "Sold twice.",
  passed: "Sold once.",
  watched: [
    { column: "products.stock", label: "tickets left" },
    { column: "orders.buyer", label: "sold to" },
  ],
};

const values: readonly WatchedColumn[] = [{ column: "test.value", label: "values" }];

/** The ten anomalies of the Hermitage test suite, under its names for them. */
const anomalies: Readonly<Record<string, RaceLabels>> = {
  g0: {
    failing: { one: "mixes the two writes", many: "mix the two writes" },
    broken: "The rows come from different transactions.",
    passed: "Both rows come from one transaction.",
    watched: values,
  },
  g1a: {
    failing: { one: "reads an aborted write", many: "read an aborted write" },
    broken: "An aborted write was read.",
    passed: "Only committed values were read.",
    watched: values,
  },
  g1b: {
    failing: { one: "reads an intermediate value", many: "read an intermediate value" },
    broken: "An intermediate value was read.",
    passed: "No intermediate value was read.",
    watched: values,
  },
  g1c: {
    failing: { one: "has circular information flow", many: "have circular information flow" },
    broken: "Each transaction read the other’s write.",
    passed: "No circular information flow.",
    watched: values,
  },
  otv: {
    failing: { one: "makes an observed write vanish", many: "make an observed write vanish" },
    broken: "An observed transaction vanished.",
    passed: "Every observed write stayed visible.",
    watched: values,
  },
  pmp: {
    failing: { one: "returns a phantom row", many: "return a phantom row" },
    broken: "The second query found a phantom row.",
    passed: "Both queries saw the same rows.",
    watched: values,
  },
  p4: {
    failing: { one: "loses an update", many: "lose an update" },
    broken: "An update is lost.",
    passed: "No update is lost.",
    watched: values,
  },
  "g-single": {
    failing: { one: "reads an inconsistent total", many: "read an inconsistent total" },
    broken: "The reader saw an inconsistent state.",
    passed: "The reader saw a consistent state.",
    watched: values,
  },
  "g2-item": {
    failing: { one: "causes write skew", many: "cause write skew" },
    broken: "Neither transaction saw the other’s update.",
    passed: "The result matches a serial order.",
    watched: values,
  },
  g2: {
    failing: { one: "causes write skew", many: "cause write skew" },
    broken: "Neither transaction saw the other’s insert.",
    passed: "The result matches a serial order.",
    watched: values,
  },
};

export const messages: Readonly<Record<string, RaceLabels>> = {
  ...anomalies,
  ...ledgerRaceLabels,
  "last-ticket": lastTicket,
  "last-ticket-for-update": lastTicket,
  doctors: {
    statements: [
      { prefix: "select", next: "checks", done: "sees # other", noRows: "sees nobody" },
      { prefix: "update", next: "goes home", done: "goes home", noRows: "stays" },
    ],
    failing: { one: "leaves nobody on call", many: "leave nobody on call" },
    broken: "Nobody is on call.",
    passed: "A doctor is still on call.",
    watched: [{ column: "doctors.name", label: "on call", where: "on_call" }],
  },
  "lost-update": {
    statements: [
      { prefix: "select", next: "reads", done: "sees #", noRows: "sees nothing" },
      { prefix: "update", next: "deposits", done: "deposits", noRows: "changes nothing" },
      { prefix: "rollback", next: "retries", done: "retries", noRows: "retries" },
    ],
    failing: { one: "loses a deposit", many: "lose a deposit" },
    broken: "A deposit is lost.",
    passed: "Both deposits count.",
    watched: [{ column: "accounts.balance", label: "balance" }],
  },
  voucher,
  "voucher-key": voucher,
  outbox: {
    statements: [
      { prefix: "insert into events", next: "inserts", done: "inserts", noRows: "inserts none" },
      { prefix: "select", next: "polls", done: "sees #", noRows: "sees none" },
      {
        prefix: "insert into delivered",
        next: "delivers",
        done: "delivers",
        noRows: "delivers none",
      },
      {
        prefix: "update reader",
        next: "saves cursor",
        done: "saves cursor",
        noRows: "saves cursor",
      },
    ],
    failing: { one: "skips an event", many: "skip an event" },
    broken: "An event is skipped.",
    passed: "No event is skipped.",
    watched: [
      { column: "events.id", label: "events" },
      { column: "delivered.id", label: "delivered" },
    ],
  },
  transfer: {
    statements: [
      {
        prefix: "update accounts set balance = balance -",
        next: "debits",
        done: "debits",
        noRows: "no debit",
      },
      {
        prefix: "update accounts set balance = balance +",
        next: "credits",
        done: "credits",
        noRows: "no credit",
      },
    ],
    failing: { one: "loses money", many: "lose money" },
    broken: "Money is lost.",
    passed: "No money is lost.",
    watched: [{ column: "accounts.balance", label: "balances" }],
  },
};
