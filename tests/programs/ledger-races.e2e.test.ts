import { test } from "vitest";
import { useSharedLedgers } from "../../ledger/testing/shared-ledgers.testing.ts";
import { expectSerialOutcome, samplePairs } from "./ledger-races.testing.ts";

const ledgers = useSharedLedgers();

test.for(samplePairs)("%s and %s at once end as in a serial order", (pair) =>
  expectSerialOutcome(ledgers, pair),
);
