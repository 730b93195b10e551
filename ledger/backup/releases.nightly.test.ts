import { test } from "vitest";
import {
  getRoundTrip,
  storedLedgers,
  useReleaseLedgers,
} from "../testing/release-ledgers.testing.ts";

// In CI, `releases.e2e.test.ts` restores each of these on a server, and takes only the newest ledger along this route.

const { expectMoves } = await useReleaseLedgers();

test.each(storedLedgers.slice(0, -1))(
  "%s keeps its rows, log, balances and anchor from local to server to local",
  (file, fixtures) => expectMoves(file, fixtures, getRoundTrip(file)),
);
