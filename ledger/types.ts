// The types of the library interface in `index.ts`.

/** An answer, or why there is none. */
export type Result<Value> =
  | { readonly ok: true; readonly value: Value }
  | { readonly ok: false; readonly problem: Problem };

/** A refusal or a finding. A refused call writes nothing. */
export type Problem = {
  /** For a program, such as `no_ledger` or `version_conflict`. */
  readonly code: string;
  /** For a person: what went wrong, with advice where there is any. */
  readonly message: string;
  /** Where: `$.events[0].total.minor`, the id of an event, a folder. Null when it is about the whole. */
  readonly place: string | null;
};

/** Where a ledger is kept: on a PostgreSQL server, in a folder, or in memory until it is closed. */
export type LedgerLocation =
  | { readonly server: string }
  | { readonly folder: string }
  | { readonly memory: true };

/** A connection of the driver `pg`, or of a pool of it. */
export type Client = {
  query(config: {
    text: string;
    values?: unknown[];
    name?: string;
    types?: { getTypeParser: (type: number) => (text: string) => unknown };
  }): Promise<{ rows: Record<string, unknown>[] }>;
};

/** A ledger that is open. Close it in the end: a folder is for one process at a time. */
export type Ledger = { readonly close: () => Promise<void> };

/** An amount in the smallest unit of its currency: 12.34 EUR is `{ currency: "EUR", minor: 1234n }`. */
export type Money = { readonly currency: string; readonly minor: bigint };

/** A member's part of a total, in the total's currency. */
export type Part = { readonly member: string; readonly minor: bigint };

/** People who share expenses. Every id is a UUID in lower case, such as `crypto.randomUUID()` makes. */
export type Group = {
  readonly id: string;
  readonly name: string;
  readonly members: readonly { readonly id: string; readonly name: string }[];
};

/** Who gets the remainder of a split: members in turns, or by default always the same ones. */
type Turns = { readonly remainder?: "in_turns" | undefined };

/** How a total is shared, to the smallest unit. */
export type Split =
  | (Turns & { readonly mode: "equal"; readonly among: readonly string[] })
  | { readonly mode: "exact"; readonly amounts: readonly Part[] }
  | (Turns & {
      readonly mode: "shares";
      readonly shares: readonly { readonly member: string; readonly weight: bigint }[];
    })
  | (Turns & {
      readonly mode: "percent";
      readonly percents: readonly { readonly member: string; readonly percent: string }[];
    })
  | (Turns & {
      readonly mode: "adjustments";
      readonly among: readonly string[];
      readonly adjustments: readonly Part[];
    });

/** The fields of every event. An event that is recorded twice under one id counts once. */
type EventBase = { readonly id: string; readonly at: string; readonly group: string };

type Expense = {
  readonly expense: string;
  /** 1 for a new expense, and one more for each change. */
  readonly version: number;
  /** The day on which it happened, such as `2026-10-03`. */
  readonly date: string;
  readonly title: string;
  /** Negative for a refund. */
  readonly total: Money;
  readonly paidBy: readonly Part[];
  readonly split: Split;
};

/** Something that happened in a group. */
export type Event = EventBase &
  (
    | (Expense & { readonly type: "expense.created" | "expense.amended" })
    /** `version` is the one that is taken back: the newest. */
    | { readonly type: "expense.deleted"; readonly expense: string; readonly version: number }
    | {
        readonly type: "settlement.recorded";
        readonly settlement: string;
        readonly from: string;
        readonly to: string;
        readonly date: string;
        readonly amount: Money;
      }
    | { readonly type: "settlement.reversed"; readonly settlement: string }
    | {
        readonly type: "write_off.recorded";
        readonly writeOff: string;
        readonly debtor: string;
        readonly creditor: string;
        readonly date: string;
        readonly amount: Money;
      }
    | { readonly type: "write_off.reversed"; readonly writeOff: string }
    /** `from` hands `amount` to `to`, and gets `rate` times as much of the currency `into` back. */
    | {
        readonly type: "exchange.recorded";
        readonly exchange: string;
        readonly from: string;
        readonly to: string;
        readonly date: string;
        readonly amount: Money;
        readonly into: string;
        /** As text: 2,000 JPY at `"0.58"` are 1,160.00 INR. */
        readonly rate: string;
      }
    | { readonly type: "exchange.reversed"; readonly exchange: string }
  );

/** Groups to declare, and their events in order. */
export type EventBatch = { readonly groups?: readonly Group[]; readonly events?: readonly Event[] };

/** The outcome of recording an event. `known`: it was recorded before with the same content. */
export type Recorded =
  | { readonly event: string; readonly outcome: "recorded" | "known" }
  | { readonly event: string; readonly outcome: "refused"; readonly problem: Problem };

/** The timestamp of new journals, and the seed of their ids. Use a new seed for each call. */
export type Stamp = { readonly at: string; readonly seed: string };

/** The number of events per outcome. Parked events need a person's attention. */
export type Delivered = {
  readonly applied: number;
  readonly known: number;
  readonly waiting: number;
  readonly parked: number;
};

/** What a group owes a member; negative where the member owes the group. */
export type Balance = Money & {
  readonly group: string;
  readonly groupName: string;
  readonly member: string;
  readonly name: string;
  /** With its currency, as people write it: `1,234.50 EUR`. */
  readonly text: string;
};

/** A payment that would bring balances to zero. */
export type Payment = Money & {
  readonly group: string;
  readonly from: string;
  readonly fromName: string;
  readonly to: string;
  readonly toName: string;
  readonly text: string;
};

/** The result of `verify`. A sound ledger has no findings. */
export type Verified = {
  readonly findings: readonly Problem[];
  readonly journals: number;
  readonly postings: number;
};

/** Balances that were not what their postings add up to. Null: there was none, or there is none now. */
export type Rebuilt = {
  readonly changed: readonly {
    readonly group: string;
    readonly member: string;
    readonly currency: string;
    readonly before: bigint | null;
    readonly after: bigint | null;
  }[];
};

/** The timestamp, seed and options of a write. */
export type WriteOptions = Stamp & {
  /** Nothing is written: the answer says what would be. */
  readonly preview?: boolean;
  /** Replaces an unknown name by the closest one, and reports that in `guesses`. */
  readonly guess?: boolean;
};

/** What was written down, or would be. */
export type WriteResult = {
  readonly group: string;
  /** In sentences, one a line. */
  readonly text: string;
  readonly entries: readonly Entry[];
  /** Likely mistakes that do not prevent the write, such as a change to the balance of a member who has left. */
  readonly warnings: readonly string[];
  /** What was typed, and whose name was taken for it. */
  readonly guesses: readonly { readonly typed: string; readonly name: string }[];
};

/** Something that happened in a group, as its log has it. */
export type Entry = {
  /** Counts within the group: by this number it can be edited, deleted and undone. */
  readonly number: number;
  readonly date: string;
  /** A sentence. */
  readonly text: string;
  /** What each member gave, or used where it is negative. */
  readonly parts: readonly (Money & {
    readonly member: string;
    readonly name: string;
    readonly text: string;
  })[];
  /** The number of the entry that this one took back or replaced. */
  readonly undoes: number | null;
  /** The number of the entry that took this one back or replaced it. */
  readonly undoneBy: number | null;
  /** Whether it counts: nothing took it back, and it takes nothing back itself. */
  readonly stands: boolean;
};

/** The entries of a group, the newest first. */
export type Log = {
  readonly group: string;
  readonly groupName: string;
  readonly entries: readonly Entry[];
};

/** What a member's balance in a currency is made of, the newest first: `minor` is the sum of the parts. */
export type BalanceExplanation = Balance & {
  readonly parts: readonly {
    /** The number of the entry. */
    readonly entry: number;
    readonly date: string;
    readonly text: string;
    readonly minor: bigint;
  }[];
};

/** What somebody paid for others. A ledger of one group needs no `group`; without a date it is the day of `at`. */
export type AddInput = {
  readonly group?: string | undefined;
  readonly title: string;
  /** `120.50 EUR` */
  readonly amount: string;
  /** `Asha`, or with several `Asha=100,Jonas`: payers without an amount paid the rest. */
  readonly paid: string | readonly string[];
  /** `Asha,Jonas`; `Asha=70,Jonas`; `Asha=+5,Jonas`; `Asha=2x,Jonas`; `Asha=60%,Jonas=40%`. All, unless given. */
  readonly for?: string | readonly string[] | undefined;
  readonly date?: string | undefined;
};

/** What a member paid another. */
export type PayInput = {
  readonly group?: string | undefined;
  readonly from: string;
  readonly to: string;
  readonly amount: string;
  readonly date?: string | undefined;
};

/** A debt that the creditor forgives. */
export type ForgiveInput = {
  readonly group?: string | undefined;
  readonly creditor: string;
  readonly debtor: string;
  readonly amount: string;
  readonly date?: string | undefined;
};

/** An entry of a group's log, by its number or, of an expense, by its title. */
export type EntrySelector = {
  readonly group?: string | undefined;
  readonly entry?: string | undefined;
};

/** People who begin to share expenses, or join those who do. */
export type AddPeopleInput = { readonly group: string; readonly members: readonly string[] };

/** A new name for a group, or for a member if one is given. */
export type RenameInput = {
  readonly group?: string | undefined;
  readonly member?: string | undefined;
  readonly to: string;
};

/** What is different in an entry. What is left out stays as it is. */
export type EditInput = {
  readonly group?: string | undefined;
  /** Its number in the log, or the title of an expense. */
  readonly entry: string;
  readonly title?: string | undefined;
  readonly amount?: string | undefined;
  readonly paid?: string | readonly string[] | undefined;
  readonly for?: string | readonly string[] | undefined;
  readonly date?: string | undefined;
};

/** Whose balance is asked about. */
export type WhyQuery = { readonly group?: string | undefined; readonly member: string };

/** Who leaves a group, and on which day: that of `at`, unless it is given. */
export type LeaveInput = {
  readonly group?: string | undefined;
  readonly member: string;
  readonly date?: string | undefined;
};

/** What foreign money is worth: `{ into: "EUR", rates: ["JPY=0.0061"] }`. */
export type Rates = { readonly into: string; readonly rates: readonly string[] };

/** Which payments were made of those that `settleUp` finds: all, or those `by` some members. */
export type SettleInput = {
  readonly group?: string | undefined;
  readonly by?: string | readonly string[] | undefined;
  readonly rates?: Rates | undefined;
  readonly date?: string | undefined;
};

/** An event as a consumer gets it. */
export type OutboxEvent = {
  readonly id: string;
  readonly group: string;
  /** Such as `expense.created`. */
  readonly type: string;
  /** The event as JSON, with amounts as strings of minor units. */
  readonly payload: Readonly<Record<string, unknown>>;
};

// Names from earlier releases.

/** @deprecated Use {@link WhyQuery}. */
export type Asking = WhyQuery;

/** @deprecated Use {@link EntrySelector}. */
export type Choice = EntrySelector;

/** @deprecated Use {@link EditInput}. */
export type Editing = EditInput;

/** @deprecated Use {@link EventBatch}. */
export type Facts = EventBatch;

/** @deprecated Use {@link ForgiveInput}. */
export type Forgiveness = ForgiveInput;

/** @deprecated Use {@link OutboxEvent}. */
export type Handed = OutboxEvent;

/** @deprecated Use {@link LeaveInput}. */
export type Leaving = LeaveInput;

/** @deprecated Use {@link PayInput}. */
export type Paying = PayInput;

/** @deprecated Use {@link AddPeopleInput}. */
export type People = AddPeopleInput;

/** @deprecated Use {@link BalanceExplanation}. */
export type Reason = BalanceExplanation;

/** @deprecated Use {@link RenameInput}. */
export type Renaming = RenameInput;

/** @deprecated Use {@link SettleInput}. */
export type Settling = SettleInput;

/** @deprecated Use {@link AddInput}. */
export type Spending = AddInput;

/** @deprecated Use {@link LedgerLocation}. */
export type Where = LedgerLocation;

/** @deprecated Use {@link WriteOptions}. */
export type Writing = WriteOptions;

/** @deprecated Use {@link WriteResult}. */
export type Written = WriteResult;
