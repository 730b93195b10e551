import { spawnSync } from "node:child_process";
import { scanSchema } from "@receipts/formats/solver/scan.ts";
import { beforeAll, expect, test } from "vitest";
import { inRoot } from "../../scripts/common/paths.ts";
import { installOnDemand } from "../../scripts/dependencies/install-on-demand.ts";
import { canSandbox } from "../support/can-sandbox.ts";
import { includesNightly } from "../support/nightly.ts";

const directory = "tests/clients/applications/node-suite";
const node = `'${process.execPath}'`;

beforeAll(() => void installOnDemand(directory, "Jest, supertest, Express and Fastify"));

function scan(application: string, command: string, ...flags: readonly string[]) {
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

const runners = [
  // Fastify requires an ES module, which Jest loads only with this flag.
  ["Jest", "--experimental-vm-modules node_modules/jest/bin/jest.js --testTimeout 120000"],
  ["Vitest", `'${inRoot("node_modules/vitest/vitest.mjs")}' run`],
  ["node --test", "--test"],
] as const;

const adapterFlags = ["--adapter", "node", "--format", "json"];

test.for(runners)(
  "under %s, the Node adapter scans the application, leaves mock servers alone, and names a request that it missed",
  ([, command]) => {
    const { status, stdout, stderr } = scan(
      "app.cjs",
      `${command} likes.spec.cjs`,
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

test.for(runners.filter(([name]) => includesNightly || name === "Jest"))(
  "under %s, the Node adapter scans the requests of Fastify's inject, and names the routes that only a test defines",
  ([, command]) => {
    const { status, stdout, stderr } = scan(
      "fastify-app.cjs",
      `${command} inject.spec.cjs`,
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

test("without the option, a scan of in-process tests names the adapter that fits", () => {
  const { status, stderr } = scan("app.cjs", "likes.spec.cjs");
  expect([status, stderr]).toEqual([2, expect.stringContaining("pass --adapter node.")]);
});
