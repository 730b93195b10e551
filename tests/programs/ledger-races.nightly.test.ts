import { test } from "vitest";
import { useSharedLedgers } from "../../ledger/testing/shared-ledgers.testing.ts";
import { expectSerialOutcome, otherPairs } from "./ledger-races.testing.ts";

const ledgers = useSharedLedgers();

test.for(otherPairs)("%s and %s at once end as in a serial order", (pair) =>
  expectSerialOutcome(ledgers, pair),
);
