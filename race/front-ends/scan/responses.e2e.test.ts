import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { createCommandRunner } from "../../drivers/replay/command.testing.ts";
import { desk, scanDesk } from "./desk.testing.ts";
import { runFixture } from "./scan.testing.ts";

// `response-verdicts.test.ts` has the further forms of credentials and refusals.

const runCommand = await createCommandRunner();
const scan = (paths: string) => scanDesk(runCommand, paths);

test("two accepted requests are BROKEN if a value is lost or each gets a credential, but not for a time or a request id", async () => {
  const { status, races, out } = await scan("/seat/kim /seat/lee /password /code /cancel");
  expect(races.sort()).toEqual([
    "BROKEN #1 GET /seat/kim and #2 GET /seat/lee",
    "BROKEN #3 GET /password twice",
    "BROKEN #4 GET /code twice",
    "differs #1 GET /seat/kim twice",
    "differs #5 GET /cancel twice",
  ]);
  expect(out).toContain("but slots.holder keeps the value of only one");
  expect(out).toContain("keeps the generated value (such as a token or salted hash) of only one");
  expect(out).toContain("each gets a new credential (access)");
  // The diagnosis names a write whose value is masked.
  expect(out).toMatch(
    /step \d +select holder from slots where id = 2\n.*\n.*step \d +update slots/,
  );
  expect(status).toBe(1);
});

describe("one scan of several routes", () => {
  let result: Awaited<ReturnType<typeof scan>>;
  beforeAll(async () => {
    result = await scan("/vote/kim /vote/lee /unhandled /handled /append /link /signed /message");
  });

  test("a request that was recorded with GraphQL errors may have them again, and is raced against their cause", () => {
    expect(result.out).not.toContain("not decided");
    expect(result.races).toContain("BROKEN #1 GET /vote/kim and #2 GET /vote/lee");
  });

  test("a GraphQL error after a failed statement is BROKEN, unless a serial order gives the same error", () => {
    expect(result.races).toContain("BROKEN #3 GET /unhandled twice");
    expect(result.races).toContain("bounded #4 GET /handled twice");
    expect(result.out).toContain(
      '(errors: "Unexpected error.") instead of HTTP 200 (errors: "taken")',
    );
  });

  test("a lost append in a masked column is BROKEN", () => {
    expect(result.races).toContain("BROKEN #5 GET /append twice");
    expect(result.out).toContain("slots.holder loses an appended value");
  });

  test("a credential in a redirect is BROKEN", () => {
    expect(result.races).toContain("BROKEN #6 GET /link twice");
  });

  test("a credential that is signed with the time is BROKEN", () => {
    expect(result.races).toContain("BROKEN #7 GET /signed twice");
  });

  test("a refusal that only a word beside a generated id shows differs", () => {
    expect(result.races).toContain("differs #8 GET /message twice");
    expect(result.out).toContain("gets the value of a first request in the member message");
  });
});

test.for([
  ["/unhandled", 1, "no serial order has this error"],
  ["/denied", 2, "fails or is redirected in every interleaving"],
] as const)(
  "under a rule that holds, the GraphQL errors of %s give the exit code %i",
  async ([path, code, message]) => {
    const call = [`ana: GET ${path}`, `ben: GET ${path}`];
    const { status, out, error } = await runCommand(undefined, {
      ...desk,
      call,
      rule: ["select true"],
    });
    expect([status, out + error]).toEqual([code, expect.stringContaining(message)]);
  },
);

test("a password that only a row contains is hidden by a scan, its saved finding and a replay", async () => {
  const directory = mkdtempSync(join(tmpdir(), "stored-password-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const addMember = `create table members (id int primary key, password text, visits int);
    insert into members values (1, 'tulips', 0)`;
  const save = join(directory, "saved");
  const scanned = await runCommand(undefined, {
    ...desk,
    scan: `${runFixture("client.mjs")} "${addMember}" /visit`,
    fullTrace: true,
    save,
  });
  const saved = JSON.parse(readFileSync(join(save, readdirSync(save)[0] ?? ""), "utf8"));
  const finding = JSON.stringify({ ...saved, directory: "." });
  const raced = await runCommand(finding, { noSandbox: true });
  const replay = /--replay (\S+)/.exec(raced.out)?.[1];
  const replayed = await runCommand(finding, { noSandbox: true, replay });
  for (const output of [scanned, raced, replayed]) {
    expect(output.out).toContain("password (hidden");
    expect(JSON.stringify(output)).not.toContain("tulips");
  }
});
