import fc from "fast-check";
import { onTestFinished, test } from "vitest";
import { findPgbouncer, startPooler } from "../../../../scripts/servers/pgbouncer.ts";
import { includesNightly } from "../../../../tests/support/nightly.ts";
import { assertAsyncProperty } from "../../../../tests/support/property.ts";
import { useTestServer } from "../database.testing.ts";
import { expectSameAsOneByOne, programArbitrary } from "./writes-oracle.testing.ts";

const { server, createDatabase } = await useTestServer();
const pgbouncer = findPgbouncer();

async function connectThroughPooler({ role }: { readonly role: string }): Promise<string> {
  const pooler = await startPooler(pgbouncer ?? "", server, { connections: 2, user: role });
  onTestFinished(pooler.stop);
  return pooler.url();
}

test.skipIf(pgbouncer === undefined)(
  "two admitters behind PgBouncer leave the same data as one by one, with any writes and triggers",
  () =>
    assertAsyncProperty(
      fc.asyncProperty(programArbitrary, (program) =>
        expectSameAsOneByOne(createDatabase, program, connectThroughPooler),
      ),
      { numRuns: includesNightly ? 45 : 24 },
    ),
);
