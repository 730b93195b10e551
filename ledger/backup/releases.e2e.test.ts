import { expect, test } from "vitest";
import {
  fixtureDirectories,
  getRoundTrip,
  readSteps,
  storedLedgers,
  useReleaseLedgers,
} from "../testing/release-ledgers.testing.ts";

const { expectMoves } = await useReleaseLedgers();

test("every release has a stored ledger, and most have later commands", () => {
  expect(new Set(storedLedgers.map(([, fixtures]) => fixtures)).size).toBe(
    fixtureDirectories.length,
  );
  expect(
    fixtureDirectories.filter((fixtures) => readSteps(fixtures).length > 0).length,
  ).toBeGreaterThanOrEqual(6);
});

// `releases.nightly.test.ts` also moves these into local ledgers.
test.each(storedLedgers.slice(0, -1))(
  "%s keeps its rows, log, balances and anchor when it is restored on a server",
  (file, fixtures) => expectMoves(file, fixtures, ["server"]),
);

test.each(storedLedgers.slice(-1))(
  "%s keeps its rows, log, balances and anchor from local to server to local",
  (file, fixtures) => expectMoves(file, fixtures, getRoundTrip(file)),
);
