import { fileURLToPath } from "node:url";
import type { Race } from "@receipts/formats/solver/race.ts";
import { passesOf } from "@receipts/formats/solver/race-walk.ts";
import { afterAll, afterEach, beforeAll, expect, test, vi } from "vitest";
import { raceText } from "../report/text.ts";
import { passes } from "../result/errors.ts";
import { type Server, startServer } from "../server/start-server.ts";
import { type ApplicationOptions, raceApplication } from "./race-application.ts";
import { type ApplicationFlags, settingsFromFlags } from "./settings.ts";

let server: Server;
beforeAll(async () => {
  server = await startServer();
});
afterAll(() => server.stop());
afterEach(() => void vi.unstubAllEnvs());

const node = `'${process.execPath}'`;
const soldOnce = "select count(*) <= 1 from orders";

type Given = Partial<ApplicationFlags & ApplicationOptions> & { readonly restart?: boolean };

function race(route: string, { restart = false, ...given }: Given = {}): Promise<Race> {
  const call = ["ana", "ben"].map((name) => `${name}: POST /${route}`);
  const flags = { serve: `exec ${node} shop.mjs`, call, header: [], rule: [], ...given };
  return raceApplication(
    server.directory,
    { ...settingsFromFlags(flags), restart },
    {
      source: { path: "shop", sha256: "0".repeat(64) },
      levels: ["read committed"],
      runsMax: 2000,
      directory: fileURLToPath(new URL("fixture", import.meta.url)),
      watchMs: 20,
      ...given,
    },
  );
}

const counts = ({ levels }: Race) =>
  levels.flatMap(passesOf).map((pass) => pass.undecided ?? `${pass.broken} of ${pass.orders}`);

test("each isolation level applies to the connections that the application already has", async () => {
  vi.stubEnv("PGPORT", "1");
  vi.stubEnv("PGSSLMODE", "require");
  const levels = ["read committed", "serializable"] as const;
  const found = await race("buy", { setup: `${node} shop.mjs setup`, rule: [soldOnce], levels });
  expect(counts(found)).toEqual(["22 of 24", "0 of 24"]);
  expect(raceText(found, 100)).toContain("the rule holds in all 24 interleavings; 22 need a retry");
});

test("a pass without a rule names the statuses, the columns that vary and the state that was not raced", async () => {
  const found = await race("locked");
  expect(counts(found)).toEqual(["0 of 8"]);
  expect(raceText(found, 100)).toContain("4: every rule holds (ana: HTTP 201, ben: HTTP 409)");
  expect(found.levels[0]?.notes).toEqual([
    "These columns differ between runs, and were not compared with serial orders: orders.token.",
    expect.stringContaining("Only the database was reset and raced."),
  ]);
});

test("without a rule, statuses that match no serial order fail the race, and a rule can read them", async () => {
  const found = await race("claim");
  expect(counts(found)).toEqual(["4 of 6"]);
  expect(raceText(found, 100)).not.toContain("every query result");
  const rule = ["select /*ana.status*/0 <> /*ben.status*/0"];
  expect(counts(await race("claim", { rule }))).toEqual(["4 of 6"]);
});

test.for([
  ["register", [], false, "ana failed: 23505, unique violation; no serial order has this error"],
  [
    "fragile",
    [soldOnce],
    false,
    "ana failed; no serial order has this error (ana: HTTP 503, ben: HTTP 200)",
  ],
  ["crash", [soldOnce], false, "no serial order has this error (ana: no response, ben: HTTP 200)"],
  ["early", [soldOnce], false, "BROKEN in 22 of 24"],
] as const)("/%s with the rules %j is reported", async ([route, rule, isPass, expected]) => {
  const found = await race(route, { rule });
  expect(raceText(found, 100)).toContain(expected);
  expect(passes(found)).toBe(isPass);
});

test("a pass names a call that never wrote, and a failure in a serial order says so", async () => {
  const call = ["ana: POST /locked", "ben: POST /read"];
  expect(raceText(await race("", { call }), 100)).toContain("Note: ben wrote to no table");
  const broken = await race("", { call, rule: ["select count(*) = 0 from orders"] });
  expect(raceText(broken, 100)).toContain("Note: The interleaving shown is serial");
});

test.for([
  ["expiring/users", ["22 of 24"], "took no step"],
  ["expiring/stock", [expect.stringContaining("is not deterministic")], "housekeeping"],
  ["polling/users", ["22 of 24"], "took no step"],
  ["polling/stock", [expect.stringContaining("on its own")], "housekeeping"],
] as const)(
  "a query at varying times, in /%s, is tolerated only if no call writes to its table",
  async ([route, expected, note]) => {
    const found = await race(route, { rule: [soldOnce] });
    expect(counts(found)).toEqual(expected);
    expect(found.levels[0]?.notes?.join()).toContain(note);
  },
);

test("a table that seemed constant is raced again once some interleaving writes to it", async () => {
  const found = await race("rare/users", {
    rule: ["select count(*) <= 1 from flags"],
  });
  const each = await race("rare", { rule: ["select count(*) <= 1 from flags"] });
  expect(found.levels[0]?.notes?.join()).toContain("took no step");
  expect(counts(found)).toEqual(counts(each));
  expect(passes(found)).toBe(false);
});

test("requests carry their method, path, headers and body", async () => {
  const found = await race("", {
    call: ['ana: put /echo?q=é {"a": 1}', "ben: POST /echo a=1&b=2"],
    header: ["Cookie: common", "ben: Cookie: own:1"],
  });
  expect(found.contents).toContainEqual([
    ["POST|/echo|localhost|application/x-www-form-urlencoded|own:1|a=1&b=2"],
    ['PUT|/echo?q=%C3%A9|localhost|application/json|common|{"a": 1}'],
  ]);
});

test("a cache that hides the sale is refused with a hint, and restart finds the race", async () => {
  await expect(race("cached", { rule: [soldOnce] })).rejects.toThrow(
    /nothing was tested.*Pass --restart/s,
  );
  const found = await race("cached", { rule: [soldOnce], restart: true, stopsAtFirst: true });
  expect(found.levels[0]?.outcomes[0]?.broken).toEqual([0]);
});

test.for([
  [
    "forbidden",
    {},
    "ana fails or is redirected in every interleaving, so nothing was tested. It last ended with HTTP 403 (status 403).",
  ],
  ["read", {}, "No call writes to a table in any interleaving, so nothing was tested."],
  [
    "",
    { call: ["ana: POST /locked", "ben: POST /redirect"] },
    "ben fails or is redirected in every",
  ],
  ["", { serve: undefined, call: ["ana: $ true", "ben: $ true"] }, "has no tables after the setup"],
  ["missing", {}, /^ana sent no statement to the race's database.*HTTP 404/],
  [
    "buy",
    { rule: ["select n from nowhere"] },
    'The rule "select n from nowhere": relation "nowhere" does not exist',
  ],
  [
    "buy",
    { setup: "echo migrated" },
    /^The setup never connected to the race's database.*\n {2}migrated$/s,
  ],
  [
    "buy",
    { setup: `${node} shop.mjs setup; echo oops >&2; exit 3` },
    "The setup failed with exit code 3. Its output ends with:\n  oops",
  ],
  [
    "buy",
    { serve: "echo no port; exit 1" },
    /^The server ended with exit code 1 before it listened.*no port$/s,
  ],
] as const)("/%s with %j is an error, and not a pass", async ([route, given, message]) => {
  await expect(race(route, given)).rejects.toThrow(message);
});
