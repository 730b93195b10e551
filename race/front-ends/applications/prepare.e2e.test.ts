import { fileURLToPath } from "node:url";
import { afterAll, afterEach, beforeAll, expect, test, vi } from "vitest";
import { includesNightly } from "../../../tests/support/nightly.ts";
import { type RaceServer, startServer } from "../../database/start-server.ts";
import type { RaceResult } from "../../result/race-result.ts";
import { renderRaceText } from "../../result/text/text.ts";
import { isPassingRace } from "../../result/verdict.ts";
import { raceApplication } from "./race-application.ts";
import { type ApplicationFlags, parseSettingsFlags } from "./settings.ts";

let server: RaceServer;
beforeAll(async () => {
  server = await startServer();
});
afterAll(() => server.stop());
afterEach(() => void vi.unstubAllEnvs());

const logIn = `for name in ana ben; do echo "$name=$(curl -s -d $name $YICHUS_URL/login)" >> $YICHUS_VALUES; done`;

/** Returns a script that sends requests with the token of a user. Like most scripts, it ignores the statuses. */
const send = (user: string, ...paths: string[]) =>
  paths
    .map((path) => `curl -s -X POST -H "Authorization: $${user}" $YICHUS_URL/${path}`)
    .join("; ");

const sendAsBoth = (...paths: string[]) =>
  ["ana", "ben"].map((user) => `${user}: $ ${send(user, ...paths)}`);

function raceStore(flags: Partial<ApplicationFlags>): Promise<RaceResult> {
  const settings = parseSettingsFlags({
    serve: `exec '${process.execPath}' store.mjs`,
    prepare: logIn,
    call: ["ana: POST /checkout", "ben: POST /checkout"],
    header: [],
    rule: ["select count(*) <= 1 from orders"],
    ...flags,
  });
  return raceApplication(server.directory, settings, {
    source: { path: "store", sha256: "0".repeat(64) },
    levels: ["read committed"],
    runsMax: 2000,
    stopsAt: "violation",
    directory: fileURLToPath(new URL("fixture", import.meta.url)),
    watchMs: 20,
  });
}

const render = (race: RaceResult) => renderRaceText(race, 1000);

test("a request and a command beside it use the tokens that the prepare command obtained, which sees the values of the setup", async () => {
  const race = await raceStore({
    setup: `psql -c select && echo "users='ana ben'" >> $YICHUS_VALUES`,
    prepare: logIn.replace("ana ben", "$users"),
    call: ["ana: POST /checkout", "ben: $ curl -s -X POST $YICHUS_URL/checkout"],
    header: ["ana: Authorization: {{ana}}", "ben: Authorization: {{ben}}"],
  });
  expect(isPassingRace(race)).toBe(false);
  expect(render(race)).toContain("(ana: HTTP 201, ben: HTTP 201)");
});

if (includesNightly)
  test.for([
    ["checkout", false, "(ana: HTTP 201, ben: HTTP 201)"],
    ["checkout-locked", true, "(ana: HTTP 201, ben: HTTP 409)"],
  ] as const)(
    "commands that send several requests and end with /%s are raced, with the status of their last request",
    async ([route, isPass, expected]) => {
      vi.stubEnv("http_proxy", "http://127.0.0.1:0");
      const race = await raceStore({
        call: [`ana: $ ${send("ana", "cart", route)}`, `ben: $ ${send("ben", route)}`],
      });
      expect(render(race)).toContain(expected);
      expect(isPassingRace(race)).toBe(isPass);
    },
  );

test("a command beside a request gets no server if it sends no request", async () => {
  // The fixture cannot tell its copies apart, so each start is counted in a table of its own.
  const serve = `psql -c 'create table if not exists starts ()' -c 'insert into starts default values'; exec '${process.execPath}' store.mjs`;
  const job = await raceStore({
    serve,
    header: ["Authorization: {{ana}}"],
    call: ["ana: POST /cart", "ben: $ psql -c 'update stock set n = 2'"],
    rule: ["select count(*) = 2 from starts"],
  });
  expect(isPassingRace(job)).toBe(true);
});

test("a server error in a command's last request fails the race although the command exits with 0", async () => {
  vi.stubEnv("http_proxy", "http://127.0.0.1:0");
  const race = await raceStore({ call: sendAsBoth("fragile") });
  expect(render(race)).toContain("no serial order has this error (ana: HTTP 200, ben: HTTP 503)");
  expect(isPassingRace(race)).toBe(false);
});

test("a pass has a note for each error response after which a command continued", async () => {
  const race = await raceStore({
    prepare: `${logIn}; ${send("nobody", "cart")}`,
    call: sendAsBoth("missing", "fragile", "ping"),
    rule: ["select n = 1 from stock"],
  });
  expect(race.levels[0]?.notes).toEqual(
    expect.arrayContaining([
      expect.stringContaining("In the prepare command, POST /cart got HTTP 401"),
      expect.stringContaining(
        "Request 1 of ana (POST /missing) got HTTP 404 in every interleaving",
      ),
      expect.stringContaining(
        "Request 2 of ben (POST /fragile) got HTTP 503 in some interleavings",
      ),
    ]),
  );
});

test.for([
  [
    "a command's last request is always rejected",
    {
      call: [
        `ana: $ ${send("ana", "cart")}`,
        `ben: $ ${send("ben", "ping")}; ${send("typo", "checkout")}`,
      ],
    },
    "ben fails or is redirected in every interleaving, so nothing was tested. It last ended with exit code 0, after POST /checkout got HTTP 401 (log in first).",
  ],
  [
    "the prepare command fails",
    { prepare: "curl -sf $YICHUS_URL/cart" },
    "The prepare command failed with exit code 22. GET /cart got HTTP 401",
  ],
  [
    "a login returns no token",
    { prepare: 'echo "ana=$(curl -sf $YICHUS_URL/cart)" >> $YICHUS_VALUES' },
    /\$YICHUS_VALUES, line 1: ana is empty.* GET \/cart got HTTP 401/,
  ],
] as const)("the race stops and names the request if %s", async ([, flags, message]) => {
  await expect(raceStore(flags)).rejects.toThrow(message);
});
