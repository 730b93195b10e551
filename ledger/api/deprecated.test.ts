import type * as types from "evenly";
import { consume, handOver } from "evenly";
import { expect, expectTypeOf, test } from "vitest";

test("the deprecated names of the library are aliases of the current ones", () => {
  expect(handOver).toBeTypeOf("function");
  expect(handOver).toBe(consume);
  // These are checked by the type checker, in `npm run check`.
  expectTypeOf<types.Asking>().toEqualTypeOf<types.WhyQuery>();
  expectTypeOf<types.Choice>().toEqualTypeOf<types.EntrySelector>();
  expectTypeOf<types.Delivered>().toEqualTypeOf<types.DeliverResult>();
  expectTypeOf<types.Editing>().toEqualTypeOf<types.EditInput>();
  expectTypeOf<types.Facts>().toEqualTypeOf<types.EventBatch>();
  expectTypeOf<types.Forgiveness>().toEqualTypeOf<types.ForgiveInput>();
  expectTypeOf<types.Handed>().toEqualTypeOf<types.OutboxEvent>();
  expectTypeOf<types.Leaving>().toEqualTypeOf<types.LeaveInput>();
  expectTypeOf<types.Part>().toEqualTypeOf<types.MemberAmount>();
  expectTypeOf<types.Paying>().toEqualTypeOf<types.PayInput>();
  expectTypeOf<types.People>().toEqualTypeOf<types.AddPeopleInput>();
  expectTypeOf<types.Reason>().toEqualTypeOf<types.BalanceExplanation>();
  expectTypeOf<types.Rebuilt>().toEqualTypeOf<types.RebuildResult>();
  expectTypeOf<types.Recorded>().toEqualTypeOf<types.RecordOutcome>();
  expectTypeOf<types.Renaming>().toEqualTypeOf<types.RenameInput>();
  expectTypeOf<types.Settling>().toEqualTypeOf<types.SettleInput>();
  expectTypeOf<types.Spending>().toEqualTypeOf<types.AddInput>();
  expectTypeOf<types.Stamp>().toEqualTypeOf<types.TimestampAndSeed>();
  expectTypeOf<types.Verified>().toEqualTypeOf<types.VerifyResult>();
  expectTypeOf<types.Where>().toEqualTypeOf<types.LedgerLocation>();
  expectTypeOf<types.Writing>().toEqualTypeOf<types.WriteOptions>();
  expectTypeOf<types.Written>().toEqualTypeOf<types.WriteResult>();
});
