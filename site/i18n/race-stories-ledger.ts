import type { RaceStory } from "./race-stories.ts";
import type { StatementWords } from "./race-words.ts";

// The races of the ledger's own functions. Their statements read and write whole events, so a box says what
// they are for and not what they found.

const same = (starts: string, next: string, nothing = next): StatementWords => ({
  starts,
  next,
  did: next,
  nothing,
});

const deedsEn: readonly StatementWords[] = [
  same("select lock_group", "locks"),
  same("select outcome", "appends"),
  same("select place, journal", "appends"),
  same("select", "reads"),
  same("insert into expenses", "inserts", "finds it"),
  same("insert into expense_versions", "adds version"),
  same("insert into outbox", "emits event"),
  same("insert into deliveries", "acks"),
  same("insert into diary", "writes"),
];

const deedsJa: readonly StatementWords[] = [
  same("select lock_group", "グループをロック"),
  same("select outcome", "仕訳を追加"),
  same("select place, journal", "仕訳を追加"),
  same("select", "確認"),
  same("insert into expenses", "支出を追加", "追加なし"),
  same("insert into expense_versions", "版を追加"),
  same("insert into outbox", "イベントを追加"),
  same("insert into deliveries", "配信済みにする"),
  same("insert into diary", "1行書く"),
];

const early: RaceStory = {
  deeds: deedsEn,
  failing: { one: "delivers a correction too early", many: "deliver a correction too early" },
  broken: "Delivered too early.",
  kept: "Delivered in order.",
};

const earlyJa: RaceStory = {
  deeds: deedsJa,
  failing: { one: "訂正が先に配信される", many: "訂正が先に配信されます" },
  broken: "訂正が先に配信されます。",
  kept: "正しい順序で配信されます。",
};

export const ledgerStoriesEn: Readonly<Record<string, RaceStory>> = {
  "ledger-once": {
    deeds: deedsEn,
    failing: { one: "records the expense twice", many: "record the expense twice" },
    broken: "Recorded twice.",
    kept: "Recorded once.",
    watched: [{ column: "expense_versions.version", label: "versions" }],
  },
  "ledger-delivered": {
    deeds: deedsEn,
    failing: { one: "applies the event twice", many: "apply the event twice" },
    broken: "Applied twice.",
    kept: "Applied once.",
    watched: [{ column: "balances.amount_minor", label: "balances" }],
  },
  "ledger-corrected": {
    deeds: deedsEn,
    failing: { one: "exposes a partial correction", many: "expose a partial correction" },
    broken: "The reader saw a partial correction.",
    kept: "The reader saw consistent balances.",
    watched: [{ column: "balances.amount_minor", label: "balances" }],
  },
  "ledger-ordered": {
    ...early,
    watched: [{ column: "expense_versions.version", label: "versions" }],
  },
  "ledger-overtaken": { ...early, watched: [{ column: "diary.line", label: "diary" }] },
};

export const ledgerStoriesJa: Readonly<Record<string, RaceStory>> = {
  "ledger-once": {
    deeds: deedsJa,
    failing: { one: "2回記録される", many: "2回記録されます" },
    broken: "2回記録されました。",
    kept: "1回だけ記録されました。",
    watched: [{ column: "expense_versions.version", label: "版" }],
  },
  "ledger-delivered": {
    deeds: deedsJa,
    failing: { one: "残高が2回動く", many: "残高が2回動きます" },
    broken: "残高が2回動きました。",
    kept: "残高は1回だけ動きました。",
    watched: [{ column: "balances.amount_minor", label: "残高" }],
  },
  "ledger-corrected": {
    deeds: deedsJa,
    failing: { one: "訂正の途中が見える", many: "訂正の途中が見えます" },
    broken: "訂正の途中の残高が見えました。",
    kept: "1つの時点の残高だけが見えました。",
    watched: [{ column: "balances.amount_minor", label: "残高" }],
  },
  "ledger-ordered": {
    ...earlyJa,
    watched: [{ column: "expense_versions.version", label: "版" }],
  },
  "ledger-overtaken": { ...earlyJa, watched: [{ column: "diary.line", label: "日記" }] },
};
