import { beforeAll, describe, expect, test } from "vitest";
import { createCommandRunner } from "../../drivers/replay/command.testing.ts";
import { scanDesk } from "./desk.testing.ts";

const runCommand = await createCommandRunner();
const scan = (paths: string) => scanDesk(runCommand, paths);

test("a short credential, one in a page, and a lost time that is no reading of the clock are BROKEN, but a form's token is not", async () => {
  const { races } = await scan("/pin /page /goodbye /start/10 /start/11");
  expect(races.sort()).toEqual([
    "BROKEN #1 GET /pin twice",
    "BROKEN #2 GET /page twice",
    "BROKEN #4 GET /start/10 and #5 GET /start/11",
    "differs #3 GET /goodbye twice",
    "differs #4 GET /start/10 twice",
  ]);
});

test("a redirect to another page is a refusal, and one to another id is not", async () => {
  const { races, out } = await scan("/link /confirm /shorten");
  expect(races).toEqual([
    "BROKEN #1 GET /link twice",
    "differs #2 GET /confirm twice",
    expect.stringMatching(/^(bounded|good) #3/),
  ]);
  expect(out).toContain("is redirected to /home instead of /home?error");
});

test("a credential is recognized under any name, in a sentence, signed with the time, or when a refusal only lacks it", async () => {
  const { races, out } = await scan("/key /sentence /signed /constant /quiet");
  expect(races.sort()).toEqual([
    "BROKEN #1 GET /key twice",
    "BROKEN #2 GET /sentence twice",
    "BROKEN #3 GET /signed twice",
    "BROKEN #5 GET /quiet twice",
    "differs #4 GET /constant twice",
  ]);
  expect(out).toContain("both requests are accepted, which does harm if their responses grant");
});

test("a refusal with the status 200 is recognized by the structure of its JSON", async () => {
  const { races, out } = await scan("/flag /pay/kim /pay/lee /rpc");
  expect(races.sort()).toEqual([
    "BROKEN #2 GET /pay/kim and #3 GET /pay/lee",
    "differs #1 GET /flag twice",
    "differs #2 GET /pay/kim twice",
    "differs #4 GET /rpc twice",
  ]);
  expect(out).toContain("gets true instead of false in the member ok");
  expect(out).toContain('instead of HTTP 200 (errors: "-32000 used")');
});

describe("a refusal that only a value shows", () => {
  const cases: [path: string, difference: string][] = [
    ["/status/kim", '"ok" instead of "failed" in the member status'],
    ["/number", "0 instead of 4001 in the member code"],
    ["/text", '"ok" instead of "failed" in its response'],
    ["/html", "the value of a first request in its response"],
    ["/message", "the value of a first request in the member message"],
    ["/order", "the value of a first request in the member order"],
    ["/gift", "the value of a first request in the member gift"],
    ["/header", "nothing instead of the header x-error in its headers"],
    ["/trigger", '"saved" instead of "failed" in the header hx-trigger'],
    ["/flash", '"Now redeemed" instead of "Already used" in the cookie flash'],
  ];
  let result: Awaited<ReturnType<typeof scan>>;
  beforeAll(async () => {
    result = await scan(cases.map(([path]) => path).join(" "));
  });

  test("differs, and does not fail the scan", () => {
    const races = cases.map(([path], index) => `differs #${index + 1} GET ${path} twice`);
    expect([result.races.toSorted(), result.status]).toEqual([races.toSorted(), 0]);
  });

  test.for(cases)("is explained for %s: a call gets %s", ([path, difference]) => {
    const report = result.out.split(/^-+$/m).find((each) => each.includes(`${path} twice:`));
    expect(report).toContain(`gets ${difference}`);
  });
});

test("two requests that are both told ok are BROKEN if the value of one is lost", async () => {
  const { races, out } = await scan("/status/kim /status/lee");
  expect(races).toContain("BROKEN #1 GET /status/kim and #2 GET /status/lee");
  expect(out).toContain("but slots.holder keeps the value of only one");
});

test("generated values, a guarded update, a reloaded row and a timing header are no finding", async () => {
  const paths = ["/generated/kim", "/generated/lee", "/guarded", "/reload", "/timed"];
  const { races } = await scan(paths.join(" "));
  expect(races.filter((race) => !/^(bounded|good) /.test(race))).toEqual([]);
  expect(paths.filter((path) => !races.some((race) => race.includes(path)))).toEqual([]);
});

test("another structure is not BROKEN if no accepted value is lost, and one that varies is not compared", async () => {
  const { races } = await scan("/rename/kim /rename/lee /ensure/kim /ensure/lee /labels");
  expect(races).toEqual(
    expect.arrayContaining([
      "differs #1 GET /rename/kim and #2 GET /rename/lee",
      "differs #3 GET /ensure/kim and #4 GET /ensure/lee",
      expect.stringMatching(/^(bounded|good) #5/),
    ]),
  );
});

test("a lost append or key in a masked column is BROKEN, but an atomic append and a replacement are not", async () => {
  const { races, out } = await scan("/append /concatenate /rotate /lazy");
  expect(races.map((race) => race.replace("good", "bounded"))).toEqual([
    "BROKEN #1 GET /append twice",
    "bounded #2 GET /concatenate twice",
    "bounded #3 GET /rotate twice",
    "BROKEN #4 GET /lazy twice",
  ]);
  expect(out).toContain("slots.holder loses an appended value");
  expect(out).toContain("one gets a value that is not stored (key)");
});

test("a report attributes an isolation level only to its race, and calls no data wrong that is right", async () => {
  const { out } = await scan("/flag /isolated /revise");
  expect(out).toMatch(/^Note: (#2: )?The application sets its own isolation level/m);
  expect(out).not.toContain("Every serial order gives");
  expect(out).toContain("ends with HTTP 409, and is left out of that order");
});
