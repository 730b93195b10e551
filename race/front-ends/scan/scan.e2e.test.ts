import { fileURLToPath } from "node:url";
import { afterAll, afterEach, beforeAll, expect, test, vi } from "vitest";
import { includesNightly, nightly } from "../../../tests/support/nightly.ts";
import { runsMaxDefault } from "../../common/limits.ts";
import { type RaceServer, startServer } from "../../database/start-server.ts";
import { runRaceCommand } from "../../race-task.ts";
import { noSandboxVariable } from "../applications/sandbox.ts";
import type { RaceCommandOptions } from "../command-options.ts";

let server: RaceServer;
beforeAll(async () => {
  server = await startServer();
});
afterAll(() => server.stop());
afterEach(() => void vi.unstubAllEnvs());

const runFixture = (name: string) =>
  `'${process.execPath}' '${fileURLToPath(new URL(`fixture/${name}`, import.meta.url))}'`;

const addAccounts = "insert into accounts values ('kim', 100), ('lee', 100)";

/** Returns a scan command that adds two accounts, and then takes the given steps. */
const runSteps = (...steps: string[]) =>
  [runFixture("client.mjs"), ...[addAccounts, ...steps].map((step) => `"${step}"`)].join(" ");

async function scan(command: string, flags: Partial<RaceCommandOptions> = {}, watchMs = 20) {
  vi.stubEnv(noSandboxVariable, "1");
  const [outTexts, errorTexts]: [string[], string[]] = [[], []];
  const files = new Map<string | undefined, string>();
  const status = await runRaceCommand(
    undefined,
    {
      serve: `exec ${runFixture("bank.mjs")}`,
      scan: command,
      call: [],
      header: [],
      rule: [],
      levels: undefined,
      runs: runsMaxDefault,
      restart: false,
      noSandbox: false,
      format: "text",
      ...flags,
    },
    {
      read: () => ({ ok: false, error: "no such file" }),
      write: (written) => {
        for (const { path, text } of written) files.set(path, text);
      },
      out: (text) => outTexts.push(text),
      error: (text) => errorTexts.push(text),
      progress: () => undefined,
      width: 100,
      withServer: (work) => work(server.directory),
      watchMs,
    },
  );
  const output = { out: outTexts.join(""), error: errorTexts.join("") };
  const lines = [...output.out.matchAll(/^(\w[\w ]*?) +(#.*), \d+ runs?$/gm)];
  return {
    status,
    ...output,
    files,
    races: lines.map(([, verdict, requests]) => `${verdict} ${requests}`),
  };
}

test("a scan races each distinct request that wrote from the state before it, although the command then drops the schema and fails", async () => {
  const steps = runSteps(
    ...["/upload", "/deposit/kim", "/interest/kim", "/balance/nobody"],
    ...["/reset", "/borrow", "/borrow", "/borrow"],
    ...["/note", "drop schema public cascade"],
  );
  const { status, races, out, error, files } = await scan(`${steps}; exit 3`, {
    report: "scan.html",
    header: ["X-Key: secret"],
    rule: ["select count(*) > 0 from files", "select sum(balance) > 0 from accounts"],
  });
  expect(races).toEqual([
    "bounded #1 POST /upload twice",
    "good #2 GET /deposit/kim twice",
    "bounded #3 GET /interest/kim twice",
    "bounded #6 GET /borrow twice",
    "BROKEN #2 GET /deposit/kim and #3 GET /interest/kim",
    "BROKEN #8 GET /borrow twice",
  ]);
  expect(out).toContain("Result: accounts.balance = 101. Every serial order gives 111.");
  expect(out).toContain('#1: The rule "select count(*) > 0 from files" was not checked');
  expect(out).toContain("not raced    GET /reset: it truncates or recreates a table");
  expect(out).toContain("not raced    GET /note: it changes the schema (#9)");
  expect(out).not.toMatch(/not raced.*\/borrow/);
  expect(out).toContain(
    "9 requests recorded: 5 raced, 2 left out, 1 repeated an earlier one, 1 wrote nothing.\nRequests that wrote nothing: 1 with HTTP 404.\n",
  );
  expect(files.get("scan.html")?.match(/(?<=>)(?:Finding \d|Notes)\b/g)).toEqual([
    "Finding 1",
    "Finding 2",
    "Notes",
  ]);
  expect(error).toContain("the scan command failed with exit code 3");
  expect(status).toBe(1);
});

test("a scan whose command fails exits with 1, although its races pass", async () => {
  const { status, races, out } = await scan(`${runSteps("/close/kim")}; exit 1`);
  expect(races).toEqual(["differs #1 GET /close/kim twice"]);
  expect([status, out]).toEqual([1, expect.stringContaining("That fails the scan.")]);
});

test("a scan exits with 0 if only a status differs, as after a repeated delete or a reported conflict", async () => {
  const { status, races, out } = await scan(runSteps("/close/kim", "/bonus/lee"));
  expect(races).toEqual([
    "differs #1 GET /close/kim twice",
    "differs #2 GET /bonus/lee twice",
    "bounded #1 GET /close/kim and #2 GET /bonus/kim",
  ]);
  expect(out).toMatch(/\ndiffers +GET \/close\/:id \(#1\): sent twice, both are accepted/);
  expect(out).toContain("#2 GET /bonus/lee twice: another response");
  expect(out).not.toContain("BROKEN");
  expect(status).toBe(0);
});

test("a route is not listed as not raced if another of its requests was raced", async () => {
  const { out } = await scan(runSteps("/note", "/note"));
  expect(out).toContain("Left out:\n  #1 GET /note: it changes the schema");
  expect(out).not.toMatch(/^not raced/m);
});

test("a rejected request is raced against the write that caused the rejection, even on another route and before other writes", async () => {
  const { races } = await scan(runSteps("/join/ana", "/invite/ben", "/deposit/kim", "/join/eve"));
  expect(races.filter((race) => race.startsWith("BROKEN"))).toEqual([
    "BROKEN #2 GET /invite/ben and #4 GET /join/eve",
  ]);
});

test("a limit that no longer rejects the recorded request is not decided", async () => {
  const { status, out } = await scan(runSteps("/rent", "/rent", "/rent"));
  expect(out).toMatch(/not decided +#2 .*\n.* request 3 is no longer rejected/);
  expect(status).toBe(1);
});

test("a request that needs a session in another process's memory is not decided, writes during the next request or between requests are named, and the scan goes on", async () => {
  const addSlug = "insert into accounts values ('a-slug', 0)";
  const steps = runSteps(addSlug, "/login", "/private/kim", "/enqueue/a-slug", "/link/kim");
  const { status, races, out } = await scan(steps);
  expect(races).toEqual(["not decided #2 GET /private/kim twice", "good #4 GET /link/kim twice"]);
  expect(out).toContain(
    "succeeded without a write, and were not raced against themselves: GET /enqueue/:id.",
  );
  expect(out).toMatch(/did not recur .* earlier request's background job.* update accounts/);
  expect(out).toMatch(
    /request 2 got HTTP 401 instead of HTTP 200\. .* in the memory of one process/,
  );
  expect(out).toContain("between requests followed #4: update accounts");
  expect(out).toMatch(/wrote between requests.* \$YICHUS_URL.* --strict.*\n\nnot decided .*\n$/);
  expect(status).toBe(1);
});

test.for<[Partial<RaceCommandOptions>, string]>([
  [{ first: true }, "--first applies to a single race"],
  [{ suggest: true }, "--suggest applies to a single race"],
  [{ replay: "" }, "--replay applies to a single race"],
  [{ call: ["ana: GET /"] }, "--call cannot be combined with --scan"],
  [{ serve: "" }, "--serve must give the command"],
  [{ rule: ["select /*A.status*/0 = 200"] }, "A.status is not the status of a call"],
  ...nightly<[Partial<RaceCommandOptions>, string]>(
    [{ scan: "true" }, "The scan command sent no request to $YICHUS_URL"],
    [{ scan: "curl -s $YICHUS_URL/upload" }, "Request 1 (GET /upload) got HTTP 403"],
    [
      { serve: `echo no database; exec ${runFixture("bank.mjs")}`, scan: "true" },
      "output ends with:\n  no database",
    ],
    [{ rule: ["select x from accounts"] }, 'column "x" does not exist'],
    [{ logs: "audit" }, 'The log table "audit" is not an ordinary table'],
  ),
])("a scan with %j exits with 2 and prints no race", async ([flags, message]) => {
  expect(await scan(runSteps("/deposit/kim"), flags)).toMatchObject({
    status: 2,
    out: "",
    error: expect.stringContaining(message),
  });
});

if (includesNightly) {
  test("concurrent requests are recorded one at a time, and those that cannot be repeated are left out with the reason", async () => {
    const { status, races, out } = await scan(
      runSteps(
        "/balance/x /deposit/kim /balance/y",
        "/forward/lee",
        "/socket",
        "/crash/kim",
        "/stream",
      ),
    );
    expect(races).toEqual([
      expect.stringMatching(/^good #\d GET \/deposit\/kim twice$/),
      "good #5 GET /deposit/lee twice",
    ]);
    expect(out).toContain("#4 GET /forward/lee: it did not end");
    expect(out).toContain("#6 GET /socket: it asks for a WebSocket");
    expect(out).toContain("not raced    GET /crash/kim: it got HTTP 500");
    expect(out).toContain("#8 GET /stream: it did not end");
    expect(out).toContain("2 raced, 4 left out, 0 repeated an earlier one, 2 wrote nothing.");
    expect(status).toBe(0);
  });

  test("a write long after the response leaves its own race undecided, and does not reach the next", async () => {
    const command = runSteps("/late/kim", "select pg_sleep(2)", "/deposit/lee");
    const { races, out } = await scan(command, {}, 500);
    expect(races).toEqual(["not decided #1 GET /late/kim twice", "good #2 GET /deposit/lee twice"]);
    expect(out).toMatch(/background jobs/);
    expect(out).toMatch(/between requests followed #1: update accounts/);
  });

  test("a code that has expired since the recording is raced with a later expiry time", async () => {
    const addCode = "create table codes as select now() + interval '5 s' as expires";
    const { races, out } = await scan(runSteps(addCode, "/redeem", "select pg_sleep(5)"));
    expect(races).toEqual([expect.stringMatching(/^(good|bounded) #1 GET \/redeem twice/)]);
    expect(out).toContain("Expiry times in the starting state were postponed");
  });

  test.for([false, true])(
    "a race that uses up a rate limit is decided, with restart: %s",
    async (restart) => {
      const { races } = await scan(runSteps("/limited/kim"), { restart });
      expect(races).toEqual(["good #1 GET /limited/kim twice"]);
    },
  );

  test("the last request that a limit allows is raced against the first that it rejects", async () => {
    const { races } = await scan(runSteps("/join/ana", "/join/ben", "/join/eve"));
    expect(races.filter((race) => race.startsWith("BROKEN"))).toEqual([
      "BROKEN #2 GET /join/ben and #3 GET /join/eve",
    ]);
  });

  test("a status that differs for the first and the last of the same requests is explained once", async () => {
    const { races, out } = await scan(runSteps("/close/kim", "/close/lee"));
    expect(races).toEqual(["differs #1 GET /close/kim twice", "differs #2 GET /close/lee twice"]);
    expect(out.match(/.+(?=: sent twice)/g)).toEqual(["differs      GET /close/:id (#1)"]);
  });

  test("a passing race names a serialization failure that the application did not retry", async () => {
    const { status, out } = await scan(runSteps("/tip/kim"), { levels: ["serializable"] });
    expect([status, out]).toEqual([0, expect.stringContaining("serialization failure (40001)")]);
  });

  test("the window of a duplicate row leaves out the steps after which only a status differs", async () => {
    expect((await scan(runSteps("/reserve"))).out).toMatch(/fails when .* A's steps? 2/);
  });

  test("a server error is shown with its SQLSTATE", async () => {
    expect((await scan(runSteps("/open/max"))).out).toContain(
      "HTTP 500 (23505) instead of HTTP 409",
    );
  });

  test("a race has a note if a cache has replaced a query of the table that it writes", async () => {
    expect((await scan(runSteps("/cached/kim"))).out).toContain("as with a cache");
  });

  test("a failed scan command fails a scan without findings", async () => {
    const command = `${runSteps("/deposit/kim")}; exit 3`;
    expect((await scan(command)).status).toBe(1);
  });

  test("a request to the server's own port fails a scan without findings only with --strict, and a test's own write does not", async () => {
    expect((await scan(runSteps("/link/kim"))).status).toBe(0);
    expect(await scan(runSteps("/link/kim"), { strict: true })).toMatchObject({
      races: ["good #1 GET /link/kim twice"],
      status: 1,
    });
    const command = runSteps("/deposit/kim", "update accounts set balance = 0");
    expect((await scan(command, { strict: true })).status).toBe(0);
  });

  test("a request that truncates in a DO block is named in the last line, and fails only --strict", async () => {
    const { status, out } = await scan(runSteps("/wipe", "/deposit/kim"));
    expect(out).toMatch(/\nnot raced +GET \/wipe: it truncates or recreates a table.*\n$/);
    expect((await scan(runSteps("/wipe", "/deposit/kim"), { strict: true })).status).toBe(1);
    expect(status).toBe(0);
  });

  test("a rule that holds after one request and fails after two makes the race BROKEN", async () => {
    const rule = ["select sum(balance) <= 210 from accounts"];
    const { races, out } = await scan(runSteps("/deposit/kim"), { rule });
    expect(races).toEqual(["BROKEN #1 GET /deposit/kim twice"]);
    expect(out).toContain(`rule failed: ${rule[0]}`);
  });

  test("a log table applies in the states that have it, and a request that created it is raced when it recurs", async () => {
    const { races } = await scan(runSteps("/deposit/kim", "/note", "/note"), { logs: "notes" });
    expect(races).toEqual(["good #1 GET /deposit/kim twice", "bounded #3 GET /note twice"]);
  });

  test.for<[Partial<RaceCommandOptions>, string, number]>([
    [{}, "bounded", 0],
    [{ strict: true }, "bounded", 1],
    [{ strict: true, preemptions: 5 }, "good", 0],
    [{ runs: 1 }, "not decided", 1],
  ])(
    "with %j, a correct request is %s, and the exit code is %i",
    async ([flags, verdict, status]) => {
      expect(await scan(runSteps("/interest/kim"), flags)).toMatchObject({
        races: [`${verdict} #1 GET /interest/kim twice`],
        status,
      });
    },
  );
}
