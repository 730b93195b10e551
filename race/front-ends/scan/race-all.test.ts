import { expect, test } from "vitest";
import type { ScannedRequest } from "./choose-races.ts";
import { type RaceAllOptions, raceAll } from "./race-all.ts";
import type { RequestPair } from "./race-requests.ts";
import { createRaceCountdown } from "./remaining-races.ts";
import { formatNumbers, isFinding, type ScannedRace, type ScanVerdict } from "./scan-result.ts";

const toChanges = (...rows: string[]) =>
  new Map(rows.map((row) => [row, { table: 0, current: [row], columnsKey: row }]));

/**
 * Chooses the races of requests that are given as letters. `a` and `b` write a row of their own, and `A` is a rejection
 * on the route of `a`. `w` writes a shared row, `r` reads it, `s` too but only after `w`, and `-` does nothing. Each of the
 * last four is of its own kind. `R` is a rejection that reads the shared row. A rejected request works only before the
 * request numbered `cause`. `v` only records when the user was seen, and `e` also edits a task.
 * Returns the races, such as `1 1+2`, with `!` after a finding.
 */
async function choose(
  letters: string,
  verdicts: Record<number, ScanVerdict> = {},
  cause = Infinity,
  options: RaceAllOptions = {},
) {
  const requests = [...letters].map((letter, index) => {
    const kind = /[ab]/i.test(letter) ? letter : `${index}`;
    return {
      number: index + 1,
      kind,
      route: kind.toLowerCase(),
      shownRoute: kind.toLowerCase(),
      method: letter === "R" ? "POST" : "GET",
      path: `/${index}`,
      behavior: kind,
      body: "",
      before: {},
      statements: [{}],
      status: /[AR]/.test(letter) ? 409 : 200,
      hasWritten: /[abwev]/.test(letter),
      changes: toChanges(...({ w: ["shared"], e: ["seen", "task"], v: ["seen"] }[letter] ?? [])),
      indirectTables: [],
      references: /[rRs]/.test(letter) ? [{ action: "select", table: 0, conditions: [] }] : [],
    };
  });
  const countRemaining = await createRaceCountdown(requests as unknown as ScannedRequest[]);
  const { races, ...rest } = await raceAll(
    requests as unknown as ScannedRequest[],
    async (pair, task) =>
      letters[pair[1].number - 1] === "s" ||
      task === "confirmRejection" ||
      (task === "raceIfAccepted" && pair[0].number > cause)
        ? undefined
        : ({
            requests: pair,
            verdict: verdicts[pair[1].number] ?? "good",
          } as unknown as ScannedRace),
    options,
  );
  const format = (race: ScannedRace) =>
    [...new Set(race.requests.map(({ number }) => number))].join("+") +
    (isFinding(race) ? "!" : "");
  const remaining = races.map((race) => countRemaining(race.requests as RequestPair));
  return { ...rest, remaining, races: races.map(format).join(" ") };
}

test.for<[string, Record<number, ScanVerdict>, string]>([
  ["aaaaa", {}, "1 5"],
  ["ababab", {}, "1 2 5 6"],
  ["aaAwrb", {}, "1 4 6 4+5 2 2+3"],
  ["aaaA", {}, "1 3 3+4"],
  ["aaabAaa", {}, "1 4 3+5 3 7"],
  ["aAaAaAa", {}, "1 1+2 7"],
  ["AaaAa", {}, "2 3+4 3 5"],
  ["aaaA", { 1: "broken" }, "1!"],
  ["aaaA", { 3: "broken" }, "1 3!"],
  ["aaa", { 1: "differs", 3: "differs" }, "1! 3"],
  ["aaa", { 1: "differs", 3: "broken" }, "1! 3!"],
  ["aaaa", { 1: "undecided" }, "1 2 4"],
])("the requests %s with the verdicts %j have the races %s", async ([letters, verdicts, races]) => {
  expect((await choose(letters, verdicts)).races).toBe(races);
});

test.for<[string, number, string]>([
  ["aaA", 1, "1 2 1+3"],
  ["aaaaA", 2, "1 4 2+5 2"],
  ["wbR", 1, "1 2 1+3"],
])(
  "of the requests %s, the rejected one is raced against #%i, which caused that",
  async ([letters, cause, races]) => {
    expect((await choose(letters, {}, cause)).races).toBe(races);
  },
);

test.for([
  ['{"title": "x"}', '{"title": "y"}', '{"title": "z"}', '{"status": "x"}'],
  ["post[title]=x", "post[title]=y", "post[title]=z", "post[status]=x"],
])("edits such as %s are raced once for each pair of fields", async (bodies) => {
  const edit = { kind: "edit", path: "/", status: 200, hasWritten: true, before: {} };
  const rows = { references: [], indirectTables: [], changes: toChanges("shared") };
  const requests = bodies.map((body, index) => ({ ...edit, ...rows, body, number: index + 1 }));
  const { races } = await raceAll(
    requests as unknown as ScannedRequest[],
    async (pair) => ({ requests: pair, verdict: "good" }) as unknown as ScannedRace,
  );
  const pairs = races.map(({ requests: [one, other] }) => `${one.number}+${other.number}`);
  expect(pairs).toEqual(["1+1", "1+2", "1+4", "4+4"]);
});

test("a rejected request whose cause is too far back is named", async () => {
  const { races, notes } = await choose(`${"a".repeat(11)}A`, {}, 1);
  expect([races, notes.at(-1)]).toEqual(["1 11", expect.stringContaining("succeed: a (#12).")]);
});

test.for([
  ["aaaaa", ""],
  ["wrrrr", "1 pair that may share a row went untried"],
  [`w${"-".repeat(20)}r`, ": #1+#22."],
  [`w${"-".repeat(19)}r`, ""],
] as const)("the notes name what was not raced of the requests %s", async ([letters, note]) => {
  const { notes } = await choose(letters);
  expect(notes).toEqual(note === "" ? [] : [expect.stringContaining(note)]);
});

test("a pair that is skipped does not use up a partner, but the attempts are limited", async () => {
  expect((await choose("wsssrrrr")).races).toBe("1 1+5 1+6 1+7");
  expect(await choose(`w${"s".repeat(10)}r`)).toMatchObject({
    races: "1",
    counts: { skippedPairs: 10 },
    notes: [expect.stringContaining("skipped: #1+#2, "), expect.stringContaining(": #1+#12.")],
  });
});

test("a partner that writes the same task precedes those that share only a row that every request writes", async () => {
  expect((await choose("evvve")).races).toMatch(/^1 2 3 4 5 1\+5 1\+2 1\+3 2\+/);
});

test("a pair of an expected result is raced beyond the limit on partners", async () => {
  const options: RaceAllOptions = {
    isMissing: ({ requests: [, partner] }) => partner.number === 6,
  };
  expect((await choose("wrrrrr", {}, Infinity, options)).races).toBe("1 1+2 1+3 1+4 1+6");
});

test("the count of remaining races skips those that a finding has made unnecessary", async () => {
  expect((await choose("abab")).remaining).toEqual([4, 3, 2, 1]);
  expect((await choose("abab", { 1: "broken" })).remaining).toEqual([4, 3, 1]);
});

test("the estimate counts a pair by table even if a recorded pair of its routes may replace it", async () => {
  const requests = ["a", "b"].map((kind, index) => ({
    ...{ number: index + 1, kind, route: kind, shownRoute: kind, path: kind, status: 200 },
    ...{ headers: [], body: "", hasWritten: true, changes: toChanges("row"), ownTables: ["t"] },
    ...{ references: [], indirectTables: [], statements: [], before: {} },
  })) as unknown as RequestPair;
  const countRemaining = await createRaceCountdown(requests, [
    { table: "t", attempts: [requests] },
  ]);
  expect([countRemaining(requests), countRemaining(requests, true)]).toEqual([2, 1]);
});

/** Races routes `a` and `b`, which share only a table. Each request is of its own kind, and #3 and #4 repeat the routes. */
async function raceByTable(first: number, verdicts: Record<string, ScanVerdict> = {}) {
  const requests = [..."abab"].map((route, index) => ({
    ...{ number: index + 1, kind: `${index}`, route, shownRoute: route, path: route, status: 200 },
    ...{ headers: [], body: "", hasWritten: true, changes: toChanges(`${index}`) },
    ...{ references: [], indirectTables: [], statements: [], before: {} },
  })) as unknown as ScannedRequest[];
  const tablePairs = [
    { table: "t", attempts: [[requests[first - 1], requests[1]] as RequestPair] },
  ] as const;
  const countRemaining = await createRaceCountdown(requests, tablePairs);
  const started: string[] = [];
  const pairCounts: number[] = [];
  const { races } = await raceAll(
    requests,
    async (pair, task) => {
      const name = formatNumbers(pair);
      started.push(`${name} (${countRemaining(pair, typeof task !== "string")})`);
      return { requests: pair, verdict: verdicts[name] ?? "good" } as unknown as ScannedRace;
    },
    { tablePairs, onProgress: ({ counts }) => pairCounts.push(counts.routePairs) },
  );
  const extras = races.flatMap((race) => (race.isExtra ? formatNumbers(race.requests) : []));
  return { started: started.join(" "), pairCounts, extras };
}

test.for([1, 3])(
  "a pair by table with #%i is raced once and reported before any route is repeated",
  async (first) => {
    expect(await raceByTable(first)).toEqual({
      started: `#1 (5) #2 (4) #${first}+#2 (3) #3 (2) #4 (1)`,
      pairCounts: [0, 0, 0, 1, 1, 1],
      extras: [],
    });
  },
);

test("an early pair is extra if its request then has no decided race of its own", async () => {
  expect((await raceByTable(3, { "#3": "undecided" })).extras).toEqual(["#3+#2"]);
});
