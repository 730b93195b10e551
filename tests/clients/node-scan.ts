import { spawnSync } from "node:child_process";
import { scanSchema } from "@receipts/formats/solver/scan.ts";
import { expect, test } from "vitest";
import { inRoot } from "../../scripts/common/paths.ts";
import { installOnDemand } from "../../scripts/dependencies/install-on-demand.ts";
import { canSandbox } from "../support/can-sandbox.ts";

export const nodeSuite = "tests/clients/applications/node-suite";

const node = `'${process.execPath}'`;

const commands = {
  // Fastify requires an ES module, which Jest loads only with this flag.
  Jest: "--experimental-vm-modules node_modules/jest/bin/jest.js --testTimeout 120000",
  Vitest: `'${inRoot("node_modules/vitest/vitest.mjs")}' run`,
  "node --test": "--test",
};

type Runner = keyof typeof commands;

const adapterFlags = ["--adapter", "node", "--format", "json"];

/** Installs the packages of `nodeSuite`, or of a copy of it. */
export function installSuite(directory: string): void {
  installOnDemand(directory, "Jest, supertest, Express and Fastify");
}

/** Defines a test that scans the Express application under each runner. */
export function testExpressScans(directory: string, runners: readonly Runner[]): void {
  test.for(runners)(
    "under %s, the Node adapter scans the application, leaves mock servers alone, and names a request that it missed",
    (runner) => {
      const { status, stdout, stderr } = scan(
        directory,
        "app.cjs",
        `${commands[runner]} likes.spec.cjs`,
        ...adapterFlags,
      );
      expect(status, stderr).toBe(1);
      const { races, notes, ...rest } = scanSchema.parse(JSON.parse(stdout));
      expect(rest, stderr).toMatchObject({
        commandFailed: false,
        wroteBetweenRequests: true,
        counts: { recorded: 2 },
      });
      expect(
        races.slice(0, 2).map(({ requests, verdict }) => `${requests[1].route} ${verdict}`),
      ).toEqual(["POST /supertest broken", "POST /listen broken"]);
      expect(notes.join()).toMatch(
        /not scanned: likes.spec.cjs, mocks.cjs\..*Not reproduced.*: POST \/wrapped\./,
      );
    },
  );
}

/** Defines a test that scans the Fastify application under each runner. */
export function testFastifyScans(directory: string, runners: readonly Runner[]): void {
  test.for(runners)(
    "under %s, the Node adapter scans the requests of Fastify's inject, and names the routes that only a test defines",
    (runner) => {
      const { status, stdout, stderr } = scan(
        directory,
        "fastify-app.cjs",
        `${commands[runner]} inject.spec.cjs`,
        ...adapterFlags,
      );
      expect(status, stderr).toBe(1);
      expect(scanSchema.parse(JSON.parse(stdout)), stderr).toMatchObject({
        commandFailed: false,
        wroteBetweenRequests: false,
        notes: [expect.stringMatching(/not raced.*: POST \/api\/echo, POST \/echo\.$/)],
        races: [{ requests: [{ route: "POST /inject" }, { number: 1 }], verdict: "broken" }],
      });
    },
  );
}

/** Scans an application with a test command, which is a list of arguments for Node. */
export function scan(
  directory: string,
  application: string,
  command: string,
  ...flags: readonly string[]
) {
  const setup = "psql -Xc 'create table likes as select 0 as total'";
  const args = [
    "--setup",
    setup,
    "--serve",
    `${node} ${application}`,
    "--scan",
    `${node} ${command}`,
  ];
  if (!canSandbox()) args.push("--no-sandbox");
  return spawnSync(process.execPath, [inRoot("solver/yichus.mjs"), "race", ...args, ...flags], {
    cwd: inRoot(directory),
    encoding: "utf8",
  });
}
