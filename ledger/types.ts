// The types of the public API in `index.ts`.

/** The result of a call: a value if `ok` is true, and otherwise a problem. */
export type Result<Value> =
  | { readonly ok: true; readonly value: Value }
  | { readonly ok: false; readonly problem: Problem };

/** The reason why a call failed, or an inconsistency that `verify` found. A rejected call writes nothing. */
export type Problem = {
  /** A machine-readable code, such as `no_ledger` or `version_conflict`. */
  readonly code: string;
  /** A human-readable description of what went wrong, with advice if there is any. */
  readonly message: string;
  /**
   * The location of the problem: a JSON path such as `$.events[0].total.minor`, an event id or a directory. Null if
   * the problem has no specific location.
   */
  readonly place: string | null;
};

/** Where a ledger is stored: on a PostgreSQL server, in a directory, or in memory until it is closed. */
export type LedgerLocation =
  | {
      /** The connection URL of a PostgreSQL database. */
      readonly server: string;
    }
  | {
      /** The directory of a local ledger. */
      readonly folder: string;
    }
  | {
      /** Keeps the ledger in memory until it is closed. */
      readonly memory: true;
    };

/** The options of `open` and `join`. */
export type LedgerOptions = {
  /**
   * If true, a group, member or title must be given exactly, including its case, and `guess` has no effect. Set it in
   * applications. Otherwise a unique prefix also matches, unless it ends inside a number or the name contains `@`, `-` or `_`.
   */
  readonly exactNames?: boolean | undefined;
  /**
   * The decimal mark of amounts that can be read in two ways. Set it in applications: with `"."`, `9.995 USD` is
   * rejected as too precise. Without it, that amount is read as 9,995.00 USD, with a warning.
   */
  readonly decimalMark?: "." | "," | undefined;
};

/** A client of the `pg` driver, either standalone or checked out of a pool. */
export type Client = {
  query(config: {
    text: string;
    values?: unknown[];
    name?: string;
    types?: { getTypeParser: (type: number) => (text: string) => unknown };
  }): Promise<{ rows: Record<string, unknown>[] }>;
};

/** An open ledger. Close it when you are done, because only one process at a time can use a ledger directory. */
export type Ledger = { readonly close: () => Promise<void> };

/** An amount in the smallest unit of its currency: 12.34 EUR is `{ currency: "EUR", minor: 1234n }`. */
export type Money = { readonly currency: string; readonly minor: bigint };

/** A member's share of a total, in minor units of the total's currency. */
export type MemberAmount = { readonly member: string; readonly minor: bigint };

/** A group of members who share expenses. Every id is a lowercase UUID, such as `crypto.randomUUID()` returns. */
export type Group = {
  readonly id: string;
  readonly name: string;
  readonly members: readonly { readonly id: string; readonly name: string }[];
};

/**
 * Selects the members who get the leftover minor units of a split. With `in_turns`, the leftover units rotate among
 * the members from expense to expense. By default, they always go to the same members.
 */
type RemainderOption = { readonly remainder?: "in_turns" | undefined };

/** How a total is divided among members, exact to the minor unit. */
export type Split =
  | (RemainderOption & { readonly mode: "equal"; readonly among: readonly string[] })
  | { readonly mode: "exact"; readonly amounts: readonly MemberAmount[] }
  | (RemainderOption & {
      readonly mode: "shares";
      readonly shares: readonly { readonly member: string; readonly weight: bigint }[];
    })
  | (RemainderOption & {
      readonly mode: "percent";
      readonly percents: readonly { readonly member: string; readonly percent: string }[];
    })
  | (RemainderOption & {
      readonly mode: "adjustments";
      readonly among: readonly string[];
      readonly adjustments: readonly MemberAmount[];
    });

/** The fields of every event. `at` is its timestamp. Recording an event twice with the same id has no further effect. */
type EventBase = { readonly id: string; readonly at: string; readonly group: string };

type Expense = {
  readonly expense: string;
  /** 1 for a new expense, incremented by each amendment. */
  readonly version: number;
  /** The date of the expense, such as `2026-10-03`. */
  readonly date: string;
  readonly title: string;
  /** Negative for a refund. */
  readonly total: Money;
  readonly paidBy: readonly MemberAmount[];
  readonly split: Split;
};

/** A change to a group's expenses, settlements, write-offs or exchanges. */
export type Event = EventBase &
  (
    | (Expense & { readonly type: "expense.created" | "expense.amended" })
    /** `version` is the version to reverse, which must be the latest. */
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
    /** `from` gives `amount` to `to`, and receives `rate` times that amount in the currency `into`. */
    | {
        readonly type: "exchange.recorded";
        readonly exchange: string;
        readonly from: string;
        readonly to: string;
        readonly date: string;
        readonly amount: Money;
        readonly into: string;
        /** The exchange rate as decimal text: 2,000 JPY at `"0.58"` is 1,160.00 INR. */
        readonly rate: string;
      }
    | { readonly type: "exchange.reversed"; readonly exchange: string }
  );

/** Groups to declare, and their events in order. */
export type EventBatch = { readonly groups?: readonly Group[]; readonly events?: readonly Event[] };

/** The outcome of recording an event. `known` means that it was recorded before with the same content. */
export type RecordOutcome =
  | { readonly event: string; readonly outcome: "recorded" | "known" }
  | { readonly event: string; readonly outcome: "refused"; readonly problem: Problem };

/** The timestamp (`at`) of new journals, and the seed from which their ids are derived. Use a new seed for each call. */
export type TimestampAndSeed = {
  /** The current time, such as `new Date().toISOString()`. */
  readonly at: string;
  /** A text from which new ids are derived. Use a new one, such as `crypto.randomUUID()`, except in a retry. */
  readonly seed: string;
};

/**
 * The result of `deliver`: the number of events per outcome. `known` events were delivered before. `waiting` events
 * will be retried. `parked` events could not be applied and need manual attention.
 */
export type DeliverResult = {
  readonly applied: number;
  readonly known: number;
  readonly waiting: number;
  readonly parked: number;
};

/** A member's balance: the amount that the group owes the member. It is negative if the member owes the group. */
export type Balance = Money & {
  readonly group: string;
  readonly groupName: string;
  readonly member: string;
  readonly name: string;
  /** The formatted amount with its currency, such as `1,234.50 EUR`. */
  readonly text: string;
};

/** A payment that `settleUp` suggests to bring balances to zero. */
export type Payment = Money & {
  readonly group: string;
  readonly from: string;
  readonly fromName: string;
  readonly to: string;
  readonly toName: string;
  readonly text: string;
  /** Set if the group has more than 16 open balances in this currency, so that the plan may change after each payment. */
  readonly warning?: string;
};

/**
 * The result of `verify`. `findings` lists the problems that were found, and is empty for an intact ledger. `journals`
 * and `postings` are the numbers of rows that were checked.
 */
export type VerifyResult = {
  readonly findings: readonly Problem[];
  readonly journals: number;
  readonly postings: number;
};

/**
 * The result of `rebuild`: the balances that differed from their postings. `before` is null if the balance was
 * missing, and `after` is null if it was removed.
 */
export type RebuildResult = {
  readonly changed: readonly {
    readonly group: string;
    readonly member: string;
    readonly currency: string;
    readonly before: bigint | null;
    readonly after: bigint | null;
  }[];
};

/**
 * The timestamp, seed and options of a write. A call that repeats the function, the seed and the input of a successful
 * call writes nothing and returns that call's result. With other input, it fails with the code `told_differently`.
 * Different functions can share a seed.
 */
export type WriteOptions = TimestampAndSeed & {
  /** If true, the call returns what would be written, and writes nothing. */
  readonly preview?: boolean;
  /** If true, an unknown name is replaced with the closest match, which is reported in `guesses`. */
  readonly guess?: boolean;
};

/** The result of a write, or of its preview. */
export type WriteResult = {
  readonly group: string;
  /** A description of the write, with one sentence per line. */
  readonly text: string;
  readonly entries: readonly Entry[];
  /** Likely mistakes that do not prevent the write, such as a change to the balance of a member who has left. */
  readonly warnings: readonly string[];
  /** Each prefix or misspelled name as it was typed, and the name that it was matched to. */
  readonly guesses: readonly { readonly typed: string; readonly name: string }[];
};

/** An entry in a group's log, such as an expense or a payment. */
export type Entry = {
  /** The entry's number within its group. Use it to edit, delete or undo the entry. */
  readonly number: number;
  readonly date: string;
  /** A one-sentence description. */
  readonly text: string;
  /** Each member's amount: positive for what they contributed, and negative for what they consumed. */
  readonly parts: readonly (Money & {
    readonly member: string;
    readonly name: string;
    readonly text: string;
  })[];
  /** The number of the entry that this one reversed or replaced. */
  readonly undoes: number | null;
  /** The number of the entry that reversed or replaced this one. */
  readonly undoneBy: number | null;
  /** Whether the entry is in effect: it has not been reversed, and it is not itself a reversal. */
  readonly stands: boolean;
};

/** The entries of a group, newest first. */
export type Log = {
  readonly group: string;
  readonly groupName: string;
  readonly entries: readonly Entry[];
};

/** A member's balance in one currency, with the entries that make it up, newest first. `minor` is the sum of the parts. */
export type BalanceExplanation = Balance & {
  readonly parts: readonly {
    /** The number of the entry. */
    readonly entry: number;
    readonly date: string;
    readonly text: string;
    readonly minor: bigint;
  }[];
};

/** An expense. `group` is optional if the ledger has one group. */
export type AddInput = {
  /** The group's name or id. It can be omitted if the ledger has one group. */
  readonly group?: string | undefined;
  /** What the expense was for. */
  readonly title: string;
  /** The total, such as `120.50 EUR`. */
  readonly amount: string;
  /**
   * The payers, such as `Asha` or `Asha=100,Jonas`. Payers who are listed without an amount paid the rest of the
   * total.
   */
  readonly paid: string | readonly string[];
  /**
   * The members who share the expense, and their shares, such as `Asha,Jonas`, `Asha=70,Jonas`, `Asha=+5,Jonas`, `Asha=2x,Jonas` or
   * `Asha=60%,Jonas=40%`. Defaults to all members.
   */
  readonly for?: string | readonly string[] | undefined;
  /** The date, such as `2026-10-03`. Defaults to the local day of `at`. */
  readonly date?: string | undefined;
};

/** A payment from one member to another. */
export type PayInput = {
  /** The group's name or id. It can be omitted if the ledger has one group. */
  readonly group?: string | undefined;
  /** The member who pays. */
  readonly from: string;
  /** The member who receives the payment. */
  readonly to: string;
  /** The amount, such as `40 EUR`. */
  readonly amount: string;
  /** The date, such as `2026-10-03`. Defaults to the local day of `at`. */
  readonly date?: string | undefined;
};

/** A debt that the creditor forgives. */
export type ForgiveInput = {
  /** The group's name or id. It can be omitted if the ledger has one group. */
  readonly group?: string | undefined;
  /** The member who gives up the claim. */
  readonly creditor: string;
  /** The member whose debt is forgiven. */
  readonly debtor: string;
  /** The amount, such as `0.17 EUR`. */
  readonly amount: string;
  /** The date, such as `2026-10-03`. Defaults to the local day of `at`. */
  readonly date?: string | undefined;
  /** If true, the debt is forgiven even if the debtor owes nothing and the creditor is owed nothing on balance. */
  readonly force?: boolean | undefined;
};

/** Selects an entry in a group's log by its number, or an expense by its title. */
export type EntrySelector = {
  /** The group's name or id. It can be omitted if the ledger has one group. */
  readonly group?: string | undefined;
  /** The entry's number in the log, or the title of an expense. */
  readonly entry?: string | undefined;
};

/** The members of a new group, or the members to add to an existing one. */
export type AddPeopleInput = {
  /** The name of a new group, or the name or id of an existing one. */
  readonly group: string;
  /** The names of the members to add. */
  readonly members: readonly string[];
};

/** A new name for a group, or for a member if one is given. */
export type RenameInput = {
  /** The group's name or id. It can be omitted if the ledger has one group. */
  readonly group?: string | undefined;
  /** The member to rename. Without it, the group is renamed. */
  readonly member?: string | undefined;
  /** The new name. */
  readonly to: string;
};

/** The changes to an entry. Omitted fields keep their values. */
export type EditInput = {
  /** The group's name or id. It can be omitted if the ledger has one group. */
  readonly group?: string | undefined;
  /** The entry's number in the log, or the title of an expense. */
  readonly entry: string;
  /** The new title. */
  readonly title?: string | undefined;
  /** The new total. */
  readonly amount?: string | undefined;
  /** The new payers, written as for `add`. */
  readonly paid?: string | readonly string[] | undefined;
  /** The new shares, written as for `add`. */
  readonly for?: string | readonly string[] | undefined;
  /** The new date. */
  readonly date?: string | undefined;
};

/** The member whose balance `why` explains. */
export type WhyQuery = {
  /** The group's name or id. It can be omitted if the ledger has one group. */
  readonly group?: string | undefined;
  /** The member whose balance is explained. */
  readonly member: string;
};

/** The member who leaves a group. `date` defaults to the local day of `at`. */
export type LeaveInput = {
  /** The group's name or id. It can be omitted if the ledger has one group. */
  readonly group?: string | undefined;
  /** The member who leaves. */
  readonly member: string;
  /** The date, such as `2026-10-03`. Defaults to the local day of `at`. */
  readonly date?: string | undefined;
};

/** Exchange rates into one currency, such as `{ into: "EUR", rates: ["JPY=0.0061"] }`. */
export type Rates = { readonly into: string; readonly rates: readonly string[] };

/**
 * Selects which of the payments suggested by `settleUp` to record: all of them, or only those made by the members in
 * `by`.
 */
export type SettleInput = {
  /** The group's name or id. It can be omitted if the ledger has one group. */
  readonly group?: string | undefined;
  /** The members whose payments are recorded. Defaults to all members. */
  readonly by?: string | readonly string[] | undefined;
  /** Converts the debts to one currency before settling them. */
  readonly rates?: Rates | undefined;
  /** The date, such as `2026-10-03`. Defaults to the local day of `at`. */
  readonly date?: string | undefined;
};

/** An event as `consume` passes it to a consumer. */
export type OutboxEvent = {
  readonly id: string;
  readonly group: string;
  /** The event type, such as `expense.created`. */
  readonly type: string;
  /** The event as JSON, with amounts as strings of minor units. */
  readonly payload: Readonly<Record<string, unknown>>;
};
