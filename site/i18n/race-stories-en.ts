import type { RaceStory, Watched } from "./race-stories.ts";
import { ledgerStoriesEn } from "./race-stories-ledger.ts";

const voucher: RaceStory = {
  deeds: [
    { starts: "select", next: "looks", did: "sees # used", nothing: "sees none" },
    { starts: "insert", next: "spends it", did: "spends it", nothing: "stops" },
  ],
  failing: { one: "spends it twice", many: "spend it twice" },
  broken: "Spent twice.",
  kept: "Spent once.",
  watched: [{ column: "uses.buyer", label: "used by" }],
};

const lastTicket: RaceStory = {
  deeds: [
    { starts: "select", next: "looks", did: "sees #", nothing: "sees none" },
    { starts: "update", next: "takes one", did: "takes one", nothing: "takes none" },
    { starts: "insert", next: "pays", did: "pays", nothing: "leaves" },
  ],
  failing: { one: "sells it twice", many: "sell it twice" },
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
    failing: { one: "mixes the two writers", many: "mix the two writers" },
    broken: "The rows are of two writers.",
    kept: "Both rows are of one writer.",
    watched: values,
  },
  g1a: {
    failing: { one: "reads what was taken back", many: "read what was taken back" },
    broken: "A value was read that was never committed.",
    kept: "Only committed values were read.",
    watched: values,
  },
  g1b: {
    failing: { one: "reads a value of the middle", many: "read a value of the middle" },
    broken: "A value was read that was soon overwritten.",
    kept: "No value of the middle was read.",
    watched: values,
  },
  g1c: {
    failing: { one: "lets each read the other", many: "let each read the other" },
    broken: "Each read what the other wrote.",
    kept: "They did not read from each other.",
    watched: values,
  },
  otv: {
    failing: { one: "makes a writer vanish", many: "make a writer vanish" },
    broken: "A writer was seen, and then was not.",
    kept: "Who was seen once stayed seen.",
    watched: values,
  },
  pmp: {
    failing: {
      one: "finds something new the second time",
      many: "find something new the second time",
    },
    broken: "The second search found more.",
    kept: "Both searches found the same.",
    watched: values,
  },
  p4: {
    failing: { one: "loses an addition", many: "lose an addition" },
    broken: "An addition is lost.",
    kept: "No addition is lost.",
    watched: values,
  },
  "g-single": {
    failing: { one: "shows a sum that never was", many: "show a sum that never was" },
    broken: "The reader saw two moments at once.",
    kept: "The reader saw one moment.",
    watched: values,
  },
  "g2-item": {
    failing: { one: "lets neither see the other", many: "let neither see the other" },
    broken: "Neither saw the other.",
    kept: "One after the other gives the same.",
    watched: values,
  },
  g2: {
    failing: { one: "lets neither find the other", many: "let neither find the other" },
    broken: "Neither found the other.",
    kept: "One after the other gives the same.",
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
      { starts: "select", next: "looks", did: "sees # other", nothing: "sees nobody" },
      { starts: "update", next: "goes home", did: "goes home", nothing: "stays" },
    ],
    failing: { one: "leaves nobody on call", many: "leave nobody on call" },
    broken: "Nobody is on call.",
    kept: "Somebody is on call.",
    watched: [{ column: "doctors.name", label: "on call", where: "on_call" }],
  },
  "lost-update": {
    deeds: [
      { starts: "select", next: "looks", did: "sees #", nothing: "sees nothing" },
      { starts: "update", next: "pays in", did: "pays in", nothing: "changes nothing" },
      { starts: "rollback", next: "tries again", did: "tries again", nothing: "tries again" },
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
      { starts: "insert into events", next: "adds one", did: "adds one", nothing: "adds none" },
      { starts: "select", next: "looks", did: "sees #", nothing: "sees none" },
      {
        starts: "insert into delivered",
        next: "delivers",
        did: "delivers",
        nothing: "delivers none",
      },
      { starts: "update reader", next: "remembers", did: "remembers", nothing: "remembers" },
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
        next: "takes",
        did: "takes",
        nothing: "takes none",
      },
      {
        starts: "update accounts set balance = balance +",
        next: "pays in",
        did: "pays in",
        nothing: "pays none",
      },
    ],
    failing: { one: "loses money", many: "lose money" },
    broken: "Money is lost.",
    kept: "No money is lost.",
    watched: [{ column: "accounts.balance", label: "balances" }],
  },
};
