import type {
  AddInput,
  AddPeopleInput,
  EditInput,
  EntrySelector,
  ForgiveInput,
  LeaveInput,
  PayInput,
  RenameInput,
  SettleInput,
  WhyQuery,
} from "./input-types.ts";
import type {
  BalanceExplanation,
  DeliverResult,
  EventBatch,
  LedgerLocation,
  MemberAmount,
  OutboxEvent,
  RebuildResult,
  RecordOutcome,
  TimestampAndSeed,
  VerifyResult,
  WriteOptions,
  WriteResult,
} from "./types.ts";

// Deprecated aliases for the type names of earlier releases.

/** @deprecated Use {@link WhyQuery}. */
export type Asking = WhyQuery;

/** @deprecated Use {@link EntrySelector}. */
export type Choice = EntrySelector;

/** @deprecated Use {@link DeliverResult}. */
export type Delivered = DeliverResult;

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

/** @deprecated Use {@link MemberAmount}. */
export type Part = MemberAmount;

/** @deprecated Use {@link PayInput}. */
export type Paying = PayInput;

/** @deprecated Use {@link AddPeopleInput}. */
export type People = AddPeopleInput;

/** @deprecated Use {@link BalanceExplanation}. */
export type Reason = BalanceExplanation;

/** @deprecated Use {@link RebuildResult}. */
export type Rebuilt = RebuildResult;

/** @deprecated Use {@link RecordOutcome}. */
export type Recorded = RecordOutcome;

/** @deprecated Use {@link RenameInput}. */
export type Renaming = RenameInput;

/** @deprecated Use {@link SettleInput}. */
export type Settling = SettleInput;

/** @deprecated Use {@link AddInput}. */
export type Spending = AddInput;

/** @deprecated Use {@link TimestampAndSeed}. */
export type Stamp = TimestampAndSeed;

/** @deprecated Use {@link VerifyResult}. */
export type Verified = VerifyResult;

/** @deprecated Use {@link LedgerLocation}. */
export type Where = LedgerLocation;

/** @deprecated Use {@link WriteOptions}. */
export type Writing = WriteOptions;

/** @deprecated Use {@link WriteResult}. */
export type Written = WriteResult;
