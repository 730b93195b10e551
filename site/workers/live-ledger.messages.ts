import type { Feed } from "@receipts/formats/ledger/feed.ts";
import type { ChainHead } from "@receipts/formats/ledger/heads.ts";
import type {
  ConsoleResponse,
  EventRecordOutcome,
  ExpenseRow,
  FormProblem,
  LedgerView,
  OpenLedger,
  PageForm,
} from "evenly/worker.ts";
import type { DatabaseProtocol } from "../islands/database/messages.ts";

/** The requests that a page sends to the ledger's worker once the database is open. */
export type LedgerCall =
  | { readonly tag: "apply"; readonly events: string }
  | { readonly tag: "form"; readonly form: PageForm }
  | { readonly tag: "record"; readonly events: string }
  | { readonly tag: "relay"; readonly at: string; readonly seed: string }
  | { readonly tag: "view"; readonly language: Feed["language"] }
  // Returns the snapshot of the ledger as JSON text.
  | { readonly tag: "snapshot" }
  | { readonly tag: "heads" }
  | { readonly tag: "verify"; readonly anchor?: readonly ChainHead[] | undefined }
  | { readonly tag: "rebuild" }
  // Runs SQL statements with the database role `as`.
  | { readonly tag: "statements"; readonly as: "owner" | "application"; readonly sql: string }
  | { readonly tag: "query"; readonly sql: string };

type MethodResult<Name extends keyof OpenLedger> = Awaited<ReturnType<OpenLedger[Name]>>;

/** The response type of each call, by its tag. */
export type LedgerResponses = {
  readonly apply: MethodResult<"apply">;
  readonly form: MethodResult<"readForm">;
  readonly record: MethodResult<"record">;
  readonly relay: MethodResult<"relay">;
  readonly view: LedgerView;
  readonly snapshot: string;
  readonly heads: MethodResult<"heads">;
  readonly verify: MethodResult<"verify">;
  readonly rebuild: MethodResult<"rebuild">;
  readonly statements: ConsoleResponse;
  readonly query: ConsoleResponse;
};

export type { ExpenseRow, FormProblem, PageForm };

/** The reason why the ledger rejected an event. */
export type RecordProblem = NonNullable<EventRecordOutcome["problem"]>;

export type LedgerProtocol = DatabaseProtocol<LedgerCall, LedgerResponses>;
