import { execFileSync } from "node:child_process";
import path from "node:path";
import { beforeAll } from "vitest";
import { installOnDemand } from "../../scripts/dependencies/install-on-demand.ts";
import { testExpectNoRace } from "./in-process.ts";
import { getServeCommand, testLastTicket } from "./last-ticket.ts";

beforeAll(() => {
  const packages = installOnDemand("tests/clients/applications/orms", "the ORMs");
  execFileSync(
    process.execPath,
    [path.join(packages, "prisma/build/index.js"), "generate", "--no-hints"],
    {
      cwd: path.dirname(packages),
      // Otherwise Prisma checks for updates, and downloads its migration engine although `generate` does not run it.
      env: { ...process.env, CHECKPOINT_DISABLE: "1", PRISMA_SCHEMA_ENGINE_BINARY: "/bin/false" },
    },
  );
});

testLastTicket([
  { client: "Prisma", directory: "orms", serveCommand: getServeCommand("prisma.mjs") },
]);

testExpectNoRace("Prisma", "orms/prisma.mjs");
testExpectNoRace("TypeORM", "orms/typeorm.mjs");
testExpectNoRace("Sequelize", "orms/sequelize.mjs");
