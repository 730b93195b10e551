import { fileURLToPath } from "node:url";
import { getPasses } from "@receipts/formats/solver/race-graph.ts";
import { afterAll, afterEach, beforeAll, expect, test, vi } from "vitest";
import { includesNightly, nightly } from "../../../tests/support/nightly.ts";
import { type RaceServer, startServer } from "../../database/start-server.ts";
import type { RaceResult } from "../../result/race-result.ts";
import { getRaceNotes } from "../../result/text/notes.ts";
import { renderRaceText } from "../../result/text/text.ts";
import { isPassingRace } from "../../result/verdict.ts";
import { type ApplicationOptions, raceApplication } from "./race-application.ts";
import { type ApplicationFlags, parseSettingsFlags } from "./settings.ts";

let server: RaceServer;
beforeAll(async () => {
  server = await startServer();
});
afterAll(() => server.stop());
afterEach(() => void vi.unstubAllEnvs());

const nodeCommand = `'${process.execPath}'`;
const soldOnceRule = "select count(*) <= 1 from orders";

type RaceOverrides = Partial<ApplicationFlags & ApplicationOptions> & {
  readonly restart?: boolean;
};

function raceRoute(
  route: string,
  { restart = false, ...overrides }: RaceOverrides = {},
): Promise<RaceResult> {
  const callFlags = ["ana", "ben"].map((name) => `${name}: POST /${route}`);
  const flags = {
    serve: `exec ${nodeCommand} shop.mjs`,
    call: callFlags,
    header: [],
    rule: [],
    ...overrides,
  };
  return raceApplication(
    server.directory,
    { ...parseSettingsFlags(flags), restart },
    {
      source: { path: "shop", sha256: "0".repeat(64) },
      levels: ["read committed"],
      runsMax: 2000,
      directory: fileURLToPath(new URL("fixture", import.meta.url)),
      watchMs: 20,
      ...overrides,
    },
  );
}

const getCounts = ({ levels }: RaceResult) =>
  levels.flatMap(getPasses).map((pass) => pass.undecided ?? `${pass.broken} of ${pass.orders}`);

test("each isolation level under test also applies to connections that the application opened earlier", async () => {
  vi.stubEnv("PGPORT", "1");
  vi.stubEnv("PGSSLMODE", "require");
  const levels = ["read committed", "serializable"] as const;
  const result = await raceRoute("buy", {
    setup: `${nodeCommand} shop.mjs setup`,
    rule: [soldOnceRule],
    levels,
  });
  expect(getCounts(result)).toEqual(["22 of 24", "0 of 24"]);
  expect(renderRaceText(result, 100)).toContain(
    "the rule holds in all 24 interleavings; 22 need a retry",
  );
});

test("a passing application race without a rule reports the HTTP statuses, with notes on varying columns and on state outside the database", async () => {
  const result = await raceRoute("locked");
  expect(getCounts(result)).toEqual(["0 of 8"]);
  expect(renderRaceText(result, 100)).toContain(
    "4: every rule holds (ana: HTTP 201, ben: HTTP 409)",
  );
  expect(result.levels[0]?.notes).toEqual([
    "These columns differ between runs, and were not compared with serial orders: orders.token.",
    expect.stringContaining("Only the database was reset and raced."),
  ]);
});

test("an application race fails when the HTTP statuses match no serial order, both under the default rule and under a rule that checks the statuses", async () => {
  const result = await raceRoute("claim");
  expect(getCounts(result)).toEqual(["4 of 6"]);
  expect(renderRaceText(result, 100)).not.toContain("every query result");
  const rule = ["select /*ana.status*/0 <> /*ben.status*/0"];
  expect(getCounts(await raceRoute("claim", { rule }))).toEqual(["4 of 6"]);
});

test.for([
  ["register", [], false, "ana failed: 23505, unique violation; no serial order has this error"],
  ...nightly([
    "fragile",
    [soldOnceRule],
    false,
    "ana failed; no serial order has this error (ana: HTTP 503, ben: HTTP 200)",
  ]),
  [
    "crash",
    [soldOnceRule],
    false,
    "no serial order has this error (ana: no response, ben: HTTP 200)",
  ],
  ...nightly(["early", [soldOnceRule], false, "BROKEN in 22 of 24"]),
] as const)(
  "racing two requests to the sample shop's /%s route with the rules %j reports the expected failure",
  async ([route, rule, isPass, expected]) => {
    const result = await raceRoute(route, { rule });
    expect(renderRaceText(result, 100)).toContain(expected);
    expect(isPassingRace(result)).toBe(isPass);
  },
);

test("the report says when a call never writes to a table", async () => {
  const callFlags = ["ana: POST /locked", "ben: POST /read"];
  expect(renderRaceText(await raceRoute("", { call: callFlags }), 100)).toContain(
    "Note: ben wrote to no table",
  );
});

test("a passing application race begins its notes with a warning for each rule that reads only unchanged tables, and counts the interleavings in which a rule returns no row or null", async () => {
  const counts = {
    "select true from stock where n = 0": "in 3 of 6 interleavings",
    "select nullif(n, 1) = 0 from stock": "in 3 of 6 interleavings",
    "select null::boolean from stock": "in 6 of 6 interleavings",
  };
  const untestedTables = {
    "select count(*) <= 1 from orders": "(orders)",
    "select (select count(*) from flags) = (select count(*) from users)": "(flags, users)",
    "select count(*) <= 1 from buyers": "(orders)",
  };
  const testedRules = ["select count(*) <= 1 from orders, stock", "select /*ana.status*/0 < 500"];
  // The last writer determines n.
  const result = await raceRoute("", {
    setup: `${nodeCommand} shop.mjs setup`,
    call: ["ana: POST /set/0", "ben: POST /set/1"],
    rule: [
      ...Object.keys(counts),
      "select n < 5 from stock",
      ...testedRules,
      ...Object.keys(untestedTables),
    ],
  });
  expect(isPassingRace(result)).toBe(true);
  expect(result.levels[0]?.notes?.filter((note) => note.includes("coalesce"))).toEqual(
    Object.entries(counts).map(([rule, count]) =>
      expect.stringContaining(`"${rule}" returned no row or null ${count}`),
    ),
  );
  const warnings = Object.entries(untestedTables).map(([rule, tables]) =>
    expect.stringContaining(
      `POSSIBLY UNTESTED: no call changes a table that the rule "${rule}" reads ${tables}`,
    ),
  );
  const notes = getRaceNotes(result);
  expect(notes.slice(0, warnings.length)).toEqual(warnings);
  expect(notes.slice(warnings.length).join()).not.toContain("POSSIBLY UNTESTED");
});

test.for([
  ...nightly(["expiring/users", ["22 of 24"], "took no step"]),
  ...nightly(["expiring/users/locked", ["0 of 8"], "took no step"]),
  ["expiring/stock", [expect.stringContaining("is not deterministic")], "housekeeping"],
  ...nightly(["polling/users", ["22 of 24"], "took no step"]),
  ...nightly(["polling/stock", [expect.stringContaining("on its own")], "housekeeping"]),
] as const)(
  "a background query from the sample shop's /%s route is tolerated only if no call writes to the queried table",
  async ([route, expected, note]) => {
    const result = await raceRoute(route, { rule: [soldOnceRule] });
    expect(getCounts(result)).toEqual(expected);
    expect(result.levels[0]?.notes?.join()).toContain(note);
  },
);

test("a table that looked read-only is included in the race once an interleaving writes to it", async () => {
  const rule = ["select count(*) <= 1 from flags"];
  const result = await raceRoute("rare/users", {
    rule,
    stopsAt: includesNightly ? undefined : "violation",
  });
  expect(result.levels[0]?.notes?.join()).toContain("took no step");
  expect(result.levels[0]?.outcomes[0]?.broken).toEqual([0]);
  if (includesNightly)
    expect(getCounts(result)).toEqual(getCounts(await raceRoute("rare", { rule })));
});

test("the application receives each request with the configured method, path, headers and body", async () => {
  const result = await raceRoute("", {
    call: ['ana: put /echo?q=é {"a": 1}', "ben: POST /echo a=1&b=2"],
    header: ["Cookie: common", "ben: Cookie: own:1"],
  });
  expect(result.contents).toContainEqual([
    ["POST|/echo|localhost|application/x-www-form-urlencoded|own:1|a=1&b=2"],
    ['PUT|/echo?q=%C3%A9|localhost|application/json|common|{"a": 1}'],
  ]);
});

test("when an in-memory cache hides a write, the race throws an error that suggests --restart, and restarting finds the violation", async () => {
  await expect(raceRoute("cached", { rule: [soldOnceRule] })).rejects.toThrow(
    /nothing was tested.*Pass --restart/s,
  );
  const result = await raceRoute("cached", {
    rule: [soldOnceRule],
    restart: true,
    stopsAt: "violation",
  });
  expect(result.levels[0]?.outcomes[0]?.broken).toEqual([0]);
});

test.for([
  ...nightly([
    "forbidden",
    {},
    "ana fails or is redirected in every interleaving, so nothing was tested. It last ended with HTTP 403 (status 403).",
  ]),
  ["read", {}, "No call writes to a table in any interleaving, so nothing was tested."],
  [
    "",
    { call: ["ana: POST /locked", "ben: POST /redirect"] },
    "ben fails or is redirected in every",
  ],
  ["", { serve: undefined, call: ["ana: $ true", "ben: $ true"] }, "has no tables after the setup"],
  ["missing", {}, /^ana sent no statement to the race's database.*HTTP 404/],
  [
    "read",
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
    { setup: `${nodeCommand} shop.mjs setup; echo oops >&2; exit 3` },
    "The setup failed with exit code 3. Its output ends with:\n  oops",
  ],
  [
    "buy",
    { serve: "echo no port; exit 1" },
    /^The server ended with exit code 1 before it listened.*no port$/s,
  ],
] as const)(
  "racing the sample shop's /%s route with the options %j throws an explanatory error instead of passing",
  async ([route, overrides, message]) => {
    await expect(raceRoute(route, overrides)).rejects.toThrow(message);
  },
);
