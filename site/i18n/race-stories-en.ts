import type { RaceStory, Watched } from "./race-stories.ts";
import { ledgerStoriesEn } from "./race-stories-ledger.ts";

const voucher: RaceStory = {
  deeds: [
    { starts: "select", next: "checks", did: "sees # used", nothing: "sees none" },
    { starts: "insert", next: "redeems it", did: "redeems it", nothing: "stops" },
  ],
  failing: { one: "redeems the voucher twice", many: "redeem the voucher twice" },
  broken: "Redeemed twice.",
  kept: "Redeemed once.",
  watched: [{ column: "uses.buyer", label: "used by" }],
};

const lastTicket: RaceStory = {
  deeds: [
    { starts: "select", next: "reads stock", did: "sees #", nothing: "sees none" },
    { starts: "update", next: "takes one", did: "takes one", nothing: "takes none" },
    { starts: "insert", next: "pays", did: "pays", nothing: "leaves" },
  ],
  failing: { one: "sells the ticket twice", many: "sell the ticket twice" },
  broken: "Sold twice.",
  kept: "Sold once.",
  watched: [
    { column: "products.stock", label: "tickets left" },
    { column: "orders.buyer", label: "sold to" },
  ],
};

const values: readonly Watched[] = [{ column: "test.value", label: "values" }];

/** The ten anomalies of Hermitage, by the names that it gives them. */
const anomalies: Readonly<Record<string, RaceStory>> = {
  g0: {
    failing: { one: "mixes the two writes", many: "mix the two writes" },
    broken: "The rows come from different transactions.",
    kept: "Both rows come from one transaction.",
    watched: values,
  },
  g1a: {
    failing: { one: "reads an aborted write", many: "read an aborted write" },
    broken: "An aborted write was read.",
    kept: "Only committed values were read.",
    watched: values,
  },
  g1b: {
    failing: { one: "reads an intermediate value", many: "read an intermediate value" },
    broken: "An intermediate value was read.",
    kept: "No intermediate value was read.",
    watched: values,
  },
  g1c: {
    failing: { one: "has circular information flow", many: "have circular information flow" },
    broken: "Each transaction read the other’s write.",
    kept: "No circular information flow.",
    watched: values,
  },
  otv: {
    failing: { one: "makes an observed write vanish", many: "make an observed write vanish" },
    broken: "An observed transaction vanished.",
    kept: "Every observed write stayed visible.",
    watched: values,
  },
  pmp: {
    failing: { one: "returns a phantom row", many: "return a phantom row" },
    broken: "The second query found a phantom row.",
    kept: "Both queries saw the same rows.",
    watched: values,
  },
  p4: {
    failing: { one: "loses an update", many: "lose an update" },
    broken: "An update is lost.",
    kept: "No update is lost.",
    watched: values,
  },
  "g-single": {
    failing: { one: "reads an inconsistent total", many: "read an inconsistent total" },
    broken: "The reader saw an inconsistent state.",
    kept: "The reader saw a consistent state.",
    watched: values,
  },
  "g2-item": {
    failing: { one: "causes write skew", many: "cause write skew" },
    broken: "Neither transaction saw the other’s update.",
    kept: "The result matches a serial order.",
    watched: values,
  },
  g2: {
    failing: { one: "causes write skew", many: "cause write skew" },
    broken: "Neither transaction saw the other’s insert.",
    kept: "The result matches a serial order.",
    watched: values,
  },
};

export const storiesEn: Readonly<Record<string, RaceStory>> = {
  ...anomalies,
  ...ledgerStoriesEn,
  "last-ticket": lastTicket,
  "last-ticket-for-update": lastTicket,
  doctors: {
    deeds: [
      { starts: "select", next: "checks", did: "sees # other", nothing: "sees nobody" },
      { starts: "update", next: "goes home", did: "goes home", nothing: "stays" },
    ],
    failing: { one: "leaves nobody on call", many: "leave nobody on call" },
    broken: "Nobody is on call.",
    kept: "A doctor is still on call.",
    watched: [{ column: "doctors.name", label: "on call", where: "on_call" }],
  },
  "lost-update": {
    deeds: [
      { starts: "select", next: "reads", did: "sees #", nothing: "sees nothing" },
      { starts: "update", next: "deposits", did: "deposits", nothing: "changes nothing" },
      { starts: "rollback", next: "retries", did: "retries", nothing: "retries" },
    ],
    failing: { one: "loses a deposit", many: "lose a deposit" },
    broken: "A deposit is lost.",
    kept: "Both deposits count.",
    watched: [{ column: "accounts.balance", label: "balance" }],
  },
  voucher,
  "voucher-key": voucher,
  outbox: {
    deeds: [
      { starts: "insert into events", next: "inserts", did: "inserts", nothing: "inserts none" },
      { starts: "select", next: "polls", did: "sees #", nothing: "sees none" },
      {
        starts: "insert into delivered",
        next: "delivers",
        did: "delivers",
        nothing: "delivers none",
      },
      {
        starts: "update reader",
        next: "saves cursor",
        did: "saves cursor",
        nothing: "saves cursor",
      },
    ],
    failing: { one: "skips an event", many: "skip an event" },
    broken: "An event is skipped.",
    kept: "No event is skipped.",
    watched: [
      { column: "events.id", label: "events" },
      { column: "delivered.id", label: "delivered" },
    ],
  },
  transfer: {
    deeds: [
      {
        starts: "update accounts set balance = balance -",
        next: "debits",
        did: "debits",
        nothing: "no debit",
      },
      {
        starts: "update accounts set balance = balance +",
        next: "credits",
        did: "credits",
        nothing: "no credit",
      },
    ],
    failing: { one: "loses money", many: "lose money" },
    broken: "Money is lost.",
    kept: "No money is lost.",
    watched: [{ column: "accounts.balance", label: "balances" }],
  },
};
