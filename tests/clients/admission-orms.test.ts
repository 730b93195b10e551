import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { installOnDemand } from "../../scripts/dependencies/install-on-demand.ts";
import { nightly } from "../support/nightly.ts";
import {
  deliver,
  describeManualCallbacks,
  describeTransactions,
  drizzleIds,
  useOrmProject,
} from "./admission-orms.conformance.ts";
import { describeJoinedOrms } from "./ledger-orms.conformance.ts";

// Prisma and TypeORM take much longer to install, so `orms.nightly.test.ts` has their cases.

const names = ["Drizzle", "Knex", "Kysely"];
const application = "tests/clients/applications/admission-orms";

beforeAll(() => void installOnDemand(application, "the ORMs and drizzle-kit"));

const project = await useOrmProject(application, {
  "orms.mjs": "orms.mjs",
  "schema.ts": "schema.mjs",
});
const { directory, server, database, owner, select } = project;

describeManualCallbacks(project, names);
describeTransactions(project, [
  ...names,
  "Drizzle without a pool",
  ...nightly("Knex without a pool", "Kysely without a pool"),
]);

describe("the manual's declaration of the ids table", () => {
  /** Makes the database match a schema with the accounts and the ids table. */
  function pushWithDrizzleKit(): void {
    const accounts = `import { bigint } from "drizzle-orm/pg-core";
      export const accounts = pgTable("accounts", {
        account: text().primaryKey(), balance: bigint({ mode: "bigint" }).notNull(), note: text().default("kept"),
      });`;
    writeFileSync(path.join(directory, "pushed.ts"), `${drizzleIds?.text}\n${accounts}`);
    const kit = path.join(directory, "node_modules/drizzle-kit/bin.cjs");
    const options = ["--dialect=postgresql", "--schema=pushed.ts", `--url=${database}`];
    execFileSync(process.execPath, [kit, "push", "--force", ...options], {
      cwd: directory,
      stdio: "pipe",
    });
  }

  test.for(["drizzle-kit", "yichus"])(
    "for Drizzle keeps the ids through push --force, in a table that %s created",
    async (creator) => {
      // Otherwise drizzle-kit asks whether the new table is one of these, renamed.
      await owner.query("drop table lines, orders");
      if (creator === "drizzle-kit") pushWithDrizzleKit();
      const notices: string[] = [];
      expect(await deliver(project, (each) => notices.push(each))).toBe("admitted");
      expect(notices).toEqual(creator === "yichus" ? [expect.stringContaining("declare")] : []);
      await owner.query("create table undeclared as select 1 as n");
      pushWithDrizzleKit();
      expect(
        await select("select tablename, '' from pg_tables where schemaname = 'public'"),
      ).toEqual(["accounts", "yichus_applied_accounts_balance"]);
      expect(await deliver(project, expect.fail)).toBe("already applied");
    },
  );
});

// These tests are here because this file has installed the ORMs.
describeJoinedOrms(server, path.resolve(application, "node_modules"));
