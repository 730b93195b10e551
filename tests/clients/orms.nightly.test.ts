import { execFileSync } from "node:child_process";
import { appendFileSync } from "node:fs";
import path from "node:path";
import type pg from "pg";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { expectNoRace } from "../../race/expect-no-race.ts";
import { installOnDemand } from "../../scripts/dependencies/install-on-demand.ts";
import { transfer } from "../../solver/admission/postgres/database.testing.ts";
import type { TransactionClient } from "../../solver/admission/postgres/index.ts";
import {
  deliver,
  describeManualCallbacks,
  describeTransactions,
  insertTwice,
  type Orm,
  prismaIds,
  useOrmProject,
} from "./admission-orms.conformance.ts";
import { testExpectNoRace } from "./in-process.ts";
import { getServeCommand, testLastTicket } from "./last-ticket.ts";

const application = "tests/clients/applications/orms";

beforeAll(() => {
  installOnDemand(application, "the ORMs");
  generatePrismaClient(application);
});

testLastTicket([
  { client: "Prisma", directory: "orms", serveCommand: getServeCommand("prisma.mjs") },
]);

testExpectNoRace("Prisma", "orms/prisma.mjs");
testExpectNoRace("TypeORM", "orms/typeorm.mjs");
testExpectNoRace("Sequelize", "orms/sequelize.mjs");

describe("with the tables of docs/admit/orms.md", async () => {
  const project = await useOrmProject(application, {
    "orms.mjs": "admission/orms.mjs",
    "entities.ts": "admission/entities.mjs",
    "schema.prisma": "admission/schema.prisma",
  });
  const { directory, load, database, owner, open, select, readOrders } = project;

  beforeAll(() => {
    appendFileSync(path.join(directory, "schema.prisma"), prismaIds?.text ?? "");
    generatePrismaClient(directory);
  });

  describeManualCallbacks(project, ["Prisma 7", "TypeORM"]);
  describeTransactions(project, ["Prisma", "TypeORM"]);

  test("Prisma recognizes a constraint's error, which becomes the cause of the operation's error", async () => {
    const connect: (client: TransactionClient) => Orm = load("./orms.mjs").orms.Prisma;
    const { submit } = await open((_, client) =>
      connect(client).transaction((tx) => insertTwice(tx, "a")),
    );
    await expect(submit(transfer("t", "ann", "bo", 1))).rejects.toMatchObject({
      code: "operation",
      cause: { code: "P2002" },
    });
  });

  test("the manual's callback for Prisma writes a large batch without a subtransaction for each operation", async () => {
    const { submit } = await open(load("./Prisma 7.ts").write);
    const ids = Array.from({ length: 70 }, (_, index) => `t${index}`);
    await Promise.all(ids.map((id) => submit(transfer(id, "ann", "bo", 1))));
    expect(await readOrders()).toHaveLength(ids.length);
    expect((await select("select distinct xmin::text, '' from orders")).length).toBeLessThan(5);
  });

  test("the manual's declaration of the ids table for Prisma maps every column of the table that yichus creates", async () => {
    await deliver(project);
    const { PrismaPg } = load("@prisma/adapter-pg");
    const { PrismaClient } = load("./generated/client.ts");
    const prisma = new PrismaClient({ adapter: new PrismaPg({ connectionString: database }) });
    onTestFinished(() => prisma.$disconnect());
    const { rows } = await owner.query("table yichus_applied_accounts_balance");
    expect(await prisma.appliedId.findMany()).toEqual(
      rows.map(({ applied_at: _, ...row }) => ({ ...row, appliedAt: expect.any(Date) })),
    );
  });

  describe("a race in which Prisma reports a unique violation", () => {
    class OrderExists extends Error {}

    function raceOrders(toThrown: (error: unknown) => unknown, conflicts: readonly unknown[]) {
      const { PrismaPg } = load("@prisma/adapter-pg");
      const { PrismaClient } = load("./generated/client.ts");
      const place = async (pool: pg.Pool) => {
        const { order } = new PrismaClient({ adapter: new PrismaPg(pool) });
        if ((await order.count()) > 0) return "exists";
        return order.create({ data: { id: "a" } }).catch((error: unknown) => {
          throw toThrown(error);
        });
      };
      // The race takes `pg` from the working directory, and Prisma recognizes only a pool of its own `pg`.
      const previous = process.cwd();
      process.chdir(directory);
      onTestFinished(() => process.chdir(previous));
      const schema = "create table orders (id text primary key)";
      return expectNoRace({ schema, calls: { ana: place, ben: place }, conflicts, first: true });
    }

    test("fails although Prisma's error class is declared for a missing row", async () => {
      const { PrismaClientKnownRequestError } = load("./generated/client.ts").Prisma;
      const race = raceOrders((error) => error, [PrismaClientKnownRequestError]);
      await expect(race).rejects.toThrow(/23505(?!.*conflicts: )/s);
    });

    test("passes if Prisma's error is the cause of a declared error", async () => {
      const race = raceOrders((cause) => new OrderExists("too late", { cause }), [OrderExists]);
      await expect(race).resolves.toMatchObject({ errors: [{ code: "23505" }] });
    });
  });
});

function generatePrismaClient(cwd: string): void {
  const prisma = path.resolve(application, "node_modules/prisma/build/index.js");
  // Otherwise Prisma checks for updates, and downloads its migration engine although `generate` does not run it.
  const env = {
    ...process.env,
    CHECKPOINT_DISABLE: "1",
    PRISMA_SCHEMA_ENGINE_BINARY: "/bin/false",
  };
  execFileSync(process.execPath, [prisma, "generate", "--no-hints"], { cwd, env, stdio: "pipe" });
}
