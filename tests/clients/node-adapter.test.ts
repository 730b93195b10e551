import { spawnSync } from "node:child_process";
import { scanSchema } from "@receipts/formats/solver/scan.ts";
import { beforeAll, expect, test } from "vitest";
import { inRoot } from "../../scripts/common/paths.ts";
import { installOnDemand } from "../../scripts/dependencies/install-on-demand.ts";
import { canSandbox } from "../support/can-sandbox.ts";

const directory = "tests/clients/applications/node-suite";
const node = `'${process.execPath}'`;

beforeAll(() => void installOnDemand(directory, "Jest, supertest and Express"));

function scan(command: string, ...flags: readonly string[]) {
  const setup = "psql -Xc 'create table likes as select 0 as total'";
  const args = ["--setup", setup, "--serve", `${node} app.cjs`, "--scan", `${node} ${command}`];
  if (!canSandbox()) args.push("--no-sandbox");
  return spawnSync(process.execPath, [inRoot("solver/yichus.mjs"), "race", ...args, ...flags], {
    cwd: inRoot(directory),
    encoding: "utf8",
  });
}

test.for([
  ["Jest", "node_modules/jest/bin/jest.js --testTimeout 120000"],
  ["Vitest", `'${inRoot("node_modules/vitest/vitest.mjs")}' run`],
  ["node --test", "--test likes.spec.cjs"],
] as const)(
  "under %s, the Node adapter scans the application, leaves mock servers alone, and names a request that it missed",
  ([, command]) => {
    const { status, stdout, stderr } = scan(command, "--adapter", "node", "--format", "json");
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

test("without the option, a scan of in-process tests names the adapter that fits", () => {
  const { status, stderr } = scan("likes.spec.cjs");
  expect([status, stderr]).toEqual([2, expect.stringContaining("pass --adapter node.")]);
});
