import { existsSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { nightly } from "../../../tests/support/nightly.ts";
import type { RaceCommandOptions } from "../command-options.ts";
import { createClubProject, finding, scanFlags, tablelessSetup } from "./club.testing.ts";

const { root, project, run } = await createClubProject();
const rule = "select count(*) < 9 from members";
/** The serial orders show whether the requests work as recorded. */
const serialOnly = { preemptions: 0 };

let first: Awaited<ReturnType<typeof run>>;

beforeAll(async () => {
  const outputs = { save: "races/found", result: "scan.json", report: "scan.html" };
  first = await run(undefined, {
    ...scanFlags,
    ...outputs,
    rule: [rule],
    ignoreTable: ["clubs"],
    format: "json",
  });
});

const read = (path: string) => readFileSync(join(root, path), "utf8");

test("a saved finding is private, has no absolute path, and keeps the rules, the ignored tables and the bound", () => {
  expect(first.error).toContain("may include tokens");
  expect(statSync(join(root, finding)).mode & 0o077).toBe(0);
  expect(read(finding)).not.toContain(root);
  expect(JSON.parse(read(finding))).toMatchObject({
    rules: { [rule]: rule },
    ignoreTables: ["clubs"],
    recording: { preemptions: 1 },
  });
});

test("a saved finding fails from another directory, hides its tokens in its output, its suggested fixes and its replay, and passes after a migration has fixed it", async () => {
  const outputs = { result: "saved.json", report: "saved.html" };
  // The statement of a candidate fix is printed even if the run limit leaves it undecided.
  const broken = await run(finding, { ...outputs, suggest: true, first: true, runs: 4 });
  expect(read(finding)).toMatch(/pin[\da-f]{4}/);
  expect(`${broken.out}${read("saved.json")}${read("saved.html")}`).not.toMatch(/pin[\da-f]{4}/);
  expect(broken).toMatchObject({ status: 1, out: expect.stringContaining("BROKEN") });
  expect(broken.out).toMatch(/club = '\(hidden \d\)'.* for update/);
  expect(new Set(broken.out.match(/club = '\(hidden \d\)'/g)).size).toBe(1);
  const replayed = await run(finding, { replay: /--replay (\S+)/.exec(broken.out)?.[1] });
  expect(replayed).toMatchObject({ status: 1, error: expect.stringContaining("?code=(hidden") });
  expect(replayed.out).toContain("The replayed interleaving");
  expect(`${replayed.out}${replayed.error}`).not.toMatch(/pin[\da-f]{4}/);
  const fix = "alter table members add unique (club, token), add role text default 'guest'";
  expect(await run(finding, {}, fix)).toMatchObject({ status: 0, error: "" });
});

test.for<[string, string, string]>([
  ['"status": 201', '"status": 200', "A never gets the recorded HTTP 200"],
  ['"call": "A"', '"call": "renamed"', "No serial order ends with a call named renamed"],
  ...nightly<[string, string, string]>([
    '"changedTables": ["members"]',
    '"changedTables": ["clubs"]',
    "no longer change the table clubs",
  ]),
])(
  "a saved finding does not pass if its requests do not work as recorded: %s",
  async ([old, edited, message]) => {
    writeFileSync(join(root, `${finding}.json`), read(finding).replace(old, edited));
    const fix = "alter table members add unique (club, token)";
    expect(await run(`${finding}.json`, serialOnly, fix)).toMatchObject({
      status: 2,
      error: expect.stringContaining(message),
    });
  },
);

/** Hides each new row from the application's check, as the end of a limit's period would. */
const evade = `create function evade() returns trigger language plpgsql as $$ begin new.token := ''; return new; end $$
  create trigger evade before insert on members for each row execute function evade()`;

test("a saved finding does not pass once its requests are no longer rejected", async () => {
  expect(await run(finding, serialOnly, evade)).toMatchObject({
    status: 2,
    error: expect.stringContaining("Neither request is rejected"),
  });
});

test("a saved finding notices that a rejection with the success status is gone", async () => {
  await run(undefined, { ...scanFlags, serve: "sh club serve 201", save: "quiet" });
  expect(await run(finding.replace("races/found", "quiet"), serialOnly, evade)).toMatchObject({
    status: 2,
    error: expect.stringContaining("now changes members even after the other request"),
  });
});

test("a second scan with other ids, ports and cookies gives the same result and page, and passes --expect", async () => {
  const outputs = { result: "again.json", report: "again.html", expect: "scan.json" };
  const second = await run(undefined, {
    ...scanFlags,
    ...outputs,
    rule: [rule],
    ignoreTable: ["clubs"],
  });
  expect([first.status, second.status, second.error]).toEqual([1, 0, ""]);
  expect(JSON.parse(first.out).races).toMatchObject([
    { verdict: "broken", requests: [{ route: "POST /clubs/:id/join" }, { number: 1 }] },
  ]);
  expect(read("project/again.json")).toBe(first.out);
  expect(read("project/again.html")).toBe(read("project/scan.html"));
  expect(read("project/scan.html")).toContain("insert into members");
  expect(read("project/scan.html")).toContain("twice: wrong data</h1>");
  expect(second.out).toMatch(/POST \/clubs\/:id\/join twice.*insert into members/s);
  expect(`${second.out}${read("project/scan.html")}`).not.toMatch(/pin[\da-f]{4}/);
});

test.for<[string, string | undefined, Partial<RaceCommandOptions>, string]>([
  ["--save with a used directory", undefined, { save: "races" }, "the directory is not empty"],
  ["--save with a file", undefined, { save: "club" }, "--save club: cannot be written"],
  ["--save below a file", undefined, { save: "club/x" }, "not a directory"],
  ["--save without --scan", finding, { save: "new" }, "Add --scan"],
  ["a scan that expects other JSON", undefined, { expect: `../${finding}` }, "not a yichus scan"],
  [
    "a scan that expects a race",
    undefined,
    {
      expect: join(import.meta.dirname, "../../../lib/formats/solver/golden/races/outbox.json"),
    },
    "the result of a single race, not of a scan",
  ],
  ["a race that expects a scan", finding, { expect: "project/scan.json" }, "the result of a scan"],
])("%s is refused before any command runs", async ([, path, flags, message]) => {
  const commands = path === undefined && { ...scanFlags, setup: "touch started" };
  expect(await run(path, { ...commands, ...flags })).toMatchObject({
    status: 2,
    out: "",
    error: expect.stringContaining(message),
  });
  expect(existsSync(join(project, "started"))).toBe(false);
});

test("a saved finding whose fix reports the conflict with a new status fails only with --strict", async () => {
  const fix = "alter table members add unique (club, token) -- 423";
  expect(await run(finding, {}, fix)).toMatchObject({
    status: 0,
    error: expect.stringContaining("only a status differs"),
  });
  expect((await run(finding, { strict: true }, fix)).status).toBe(1);
});

test("a saved finding postpones the expiry times that have passed since its recording", async () => {
  const file = JSON.parse(read(finding));
  const expiry = new Date(Date.now() - 60_000).toISOString();
  for (const row of file.recording.tables.members.rows) row[3] = expiry;
  file.recording.recordedAt -= 3_600_000;
  file.rules = { valid: "select bool_and(since > now()) from members where url = ''" };
  writeFileSync(join(root, `${finding}.json`), JSON.stringify(file));
  const fix = "alter table members add unique (club, token)";
  expect(await run(`${finding}.json`, serialOnly, fix)).toMatchObject({ status: 0 });
});

test.for([
  ["alter table members drop since", 'column "since" of relation "members" does not exist'],
  ["alter table clubs rename to teams", "the table clubs does not exist"],
])("after `%s`, a saved finding exits with 2", async ([migration, cause]) => {
  expect(await run(finding, {}, migration)).toMatchObject({
    status: 2,
    error: expect.stringContaining(`do not fit the application's schema: ${cause}`),
  });
});

test("a finding is reproduced if the scan command creates the tables", async () => {
  const flags = {
    ...scanFlags,
    setup: tablelessSetup,
    scan: "sh club migrate 2>/dev/null; sh club visit",
  };
  const { out } = await run(undefined, { ...flags, save: "late" });
  expect(out).toContain("so it was saved too");
  expect(await run(finding.replace("races/found", "late"), {})).toMatchObject({
    status: 1,
    out: expect.stringContaining("BROKEN"),
  });
});
