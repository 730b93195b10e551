import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { inRoot } from "../common/paths.ts";

/** Tests second_opinion.py, a Python script that independently recomputes the published results. */
const hasPython = spawnSync("python3", ["--version"]).status === 0;
const program = inRoot("scripts", "audit", "second_opinion.py");

/** Each case holds a result file, the text to replace in it, the replacement, and a fragment of the expected error. */
const corruptions: readonly [string, string, string, string][] = [
  ["admission/escrow/admission.json", '"low": "70"', '"low": "71"', "the interval should be 70 to"],
  ["admission/escrow/admission.json", '"final": "70"', '"final": "60"', "at the end should be 70"],
  ["admission/escrow/admission.json", '"limit": "200"', '"limit": "170"', "breaks credit-cap"],
  ["admission/escrow/admission.json", '"shortfall": "10"', '"shortfall": "11"', "do not add up"],
  ["admission/escrow/admission.json", '"delta": "-80"', '"delta": "-60"', "t4: should be admitted"],
  ["admission/parity/admission-parity.json", '"t1",\n    "t2",\n', '"t2",\n', "`admitted` is not"],
  ["ledger/verify-clean/book.json", '"minor": "3200000"', '"minor": "3200001"', "adds up to 1 INR"],
  ["ledger/verify-clean/book.json", '"minor": "-4245"', '"minor": "-4244"', "should have"],
  ["admission/escrow/admission.json", '"operations":', '"operatoins":', "promises: KeyError"],
  ["admission/escrow/admission.json", '"low": "70"', '"low": "seven"', "promises: ValueError"],
  ["ledger/verify-clean/book.json", "{", "", "is no JSON"],
  ["ledger/verify-broken/verification.json", '"sum": "500"', '"sum": "501"', "unbalanced groups"],
  ["ledger/verify-broken/verification.json", '"-4200"', '"-4245"', "and has not"],
];

/**
 * The output when all results are valid. It mentions the one ledger snapshot that was forged on purpose, which is not
 * recomputed.
 */
const agreementPattern =
  /^\S+forgery\/without-trigger\/book\.json: not added up, .*\n\d+ results added up again, 0 objections\.\n$/;

describe.skipIf(!hasPython)("the independent Python checker second_opinion.py", () => {
  let directory: string;

  beforeAll(() => {
    directory = mkdtempSync(path.join(tmpdir(), "second-opinion-"));
  });

  afterAll(() => {
    rmSync(directory, { recursive: true, force: true });
  });

  const runPythonChecker = (target: string) =>
    spawnSync("python3", [program, target], { encoding: "utf8" });

  test("finds no error in any result under accepted/", () => {
    const { status, stdout } = runPythonChecker(inRoot("accepted"));
    expect(stdout).toMatch(agreementPattern);
    expect(status).toBe(0);
  });

  test.each(corruptions)(
    "rejects %s when %s is replaced with %s",
    (name, originalText, replacement, expectedMessage) => {
      const runDirectory = mkdtempSync(path.join(directory, "run-"));
      cpSync(inRoot("accepted", path.dirname(name)), runDirectory, { recursive: true });
      const file = path.join(runDirectory, path.basename(name));
      const text = readFileSync(file, "utf8");
      expect(text).toContain(originalText);
      writeFileSync(file, text.replace(originalText, replacement));
      const { status, stdout } = runPythonChecker(runDirectory);
      expect(stdout).toContain(expectedMessage);
      expect(status).toBe(1);
    },
  );

  test.for([
    [[1], "5", "1 results added up again, 0 objections"],
    [[1], "6", "after `add Tea`, Ann should have 5 EUR, not 6"],
    [[], "5", "do not cover its journals"],
  ] as const)(
    "checks a step with the journals %j and the balance %s",
    ([journals, minor, message]) => {
      const createRows = (claim: string) => [
        { member: "Ann", currency: "EUR", minor: claim },
        { member: "Bea", currency: "EUR", minor: "-5" },
      ];
      const group = {
        group: "Flat",
        journals: [{ journal: "Tea", sequence: 1, postings: createRows("5") }],
        balances: createRows("5"),
        steps: [{ command: "add Tea", journals, balances: createRows(minor) }],
      };
      const results = mkdtempSync(path.join(directory, "steps-"));
      writeFileSync(
        path.join(results, "book.json"),
        JSON.stringify({ schema: "evenly.book/3", groups: [group] }),
      );
      expect(runPythonChecker(results).stdout).toContain(message);
    },
  );

  test("reads only the artifacts of a built site, and ignores pages and sources named *.json", () => {
    const site = path.join(directory, "site");
    cpSync(inRoot("accepted"), path.join(site, "artifacts"), { recursive: true });
    mkdirSync(path.join(site, "artifacts", "a-page.json"));
    mkdirSync(path.join(site, "sources"));
    writeFileSync(path.join(site, "sources", "broken.json"), "{");
    const { status, stdout } = runPythonChecker(site);
    expect(stdout).toMatch(agreementPattern);
    expect(status).toBe(0);
  });

  test("passes over the JSON of other programs, with a byte order mark or an object as its schema", () => {
    const results = path.join(directory, "foreign");
    cpSync(inRoot("accepted", "admission", "escrow"), results, { recursive: true });
    writeFileSync(path.join(results, "table.json"), '{"schema": {"fields": []}}');
    writeFileSync(path.join(results, "marked.json"), "\ufeff{}");
    const { status, stdout } = runPythonChecker(results);
    expect([stdout, status]).toEqual(["1 results added up again, 0 objections.\n", 0]);
  });

  test("exits with code 2 without an argument", () => {
    expect(spawnSync("python3", [program]).status).toBe(2);
  });
});
