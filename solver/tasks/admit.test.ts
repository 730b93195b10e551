import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { decodeAdmission } from "@receipts/formats/solver/admission.ts";
import { afterAll, beforeEach, expect, test } from "vitest";
import { certify } from "../certificate/certificate.ts";
import { admit } from "../index.ts";
import { yichusIn } from "./yichus.testing.ts";

/** The real program, in a folder with the demo's files. */

const demo = new URL("../../content/demos/admission/", import.meta.url);
const names = ["ledger.bosatsu", "ledger.spec.bosatsu", "ledger_handlers.bosatsu"];
const batchName = "batch-sample.json";
const folder = mkdtempSync(join(tmpdir(), "yichus-"));
afterAll(() => rmSync(folder, { recursive: true }));

const original = (name: string): string => readFileSync(new URL(name, demo), "utf8");

beforeEach(() => {
  for (const name of readdirSync(folder)) rmSync(join(folder, name));
  for (const name of [...names, batchName]) writeFileSync(join(folder, name), original(name));
});

const yichus = yichusIn(folder);

function edit(name: string, from: string, to: string): void {
  writeFileSync(join(folder, name), original(name).replace(from, to));
}

const line = ["admit", ...names, "--batch", batchName, "--result", "admission.json"];

test("a clean batch: exit 0, a table, and the same bytes as a program gets", async () => {
  const { status, stdout, stderr } = await yichus(...line);
  expect({ status, stderr }).toEqual({ status: 0, stderr: "" });
  expect(stdout).toContain("5 admitted, 3 deferred, 0 inconclusive.");
  const answered = await admit({
    sources: names.map((path) => ({ path, text: original(path) })),
    batch: { path: batchName, text: original(batchName) },
  });
  const { document } = answered.ok ? answered : {};
  expect(readFileSync(join(folder, "admission.json"), "utf8")).toBe(document);
  expect(readdirSync(folder)).toHaveLength(5);
  expect((await yichus(...line, "--format", "json")).stdout).toBe(document);
});

test("a handler that credits twice: exit 1, and where it drifts", async () => {
  edit("ledger_handlers.bosatsu", ".add(amount))", ".add(amount).add(amount))");
  const { status, stdout } = await yichus(...line);
  expect(status).toBe(1);
  expect(stdout).toContain(
    "t1 (transfer): D should be 180 and is 210. See ledger_handlers.bosatsu:19:10.",
  );
  expect(existsSync(join(folder, "admission.json"))).toBe(true);
});

test("a syntax error: exit 2, its place, and no result", async () => {
  edit("ledger_handlers.bosatsu", "pure(True)", "pure(True");
  const { status, stdout, stderr } = await yichus(...line);
  expect({ status, stdout }).toEqual({ status: 2, stdout: "" });
  expect(stderr).toContain("ledger_handlers.bosatsu:21:3: ParseFailure");
  expect(existsSync(join(folder, "admission.json"))).toBe(false);
});

test("a malformed batch: exit 2, its place, and no result", async () => {
  edit(batchName, '"amount": "100"', '"amount": 1.5');
  const { status, stderr } = await yichus(...line);
  expect(status).toBe(2);
  expect(stderr).toBe(
    "batch-sample.json: at /1/input/amount: expected an integer, as a number or a decimal string, found a non-integer number.\n",
  );
  expect(existsSync(join(folder, "admission.json"))).toBe(false);
});

const usage: readonly (readonly [readonly string[], string])[] = [
  [["admit", "ledger.bosatsu"], "missing required option --batch <file>"],
  [
    ["admit", ...names, "--batch", "none.json"],
    "none.json: cannot be read: no such file was provided.",
  ],
  [["admit", "none.bosatsu", "--batch", batchName], "none.bosatsu: no such file or directory."],
  [[...line, "--search-bound", "21"], "a whole number from 0 to 20, not"],
  [[...line, "--search-bound", "-1"], "a whole number from 0 to 20, not"],
  [[...line, "--format", "xml"], "--format takes text or json"],
  [["admitt"], 'unknown command "admitt"'],
];

for (const [args, expected] of usage) {
  test(`yichus ${args.join(" ")}`, async () => {
    const { status, stdout, stderr } = await yichus(...args);
    expect({ status, stdout }).toEqual({ status: 2, stdout: "" });
    expect(stderr).toContain(expected);
  });
}

/** How many have to be searched together, what was asked for, and what is said; none: all are decided. */
const searched: readonly (readonly [number, readonly string[], number | undefined])[] = [
  [8, [], undefined],
  [9, [], 8],
  [9, ["--search-bound", "9"], undefined],
  [1, ["--search-bound", "0"], 0],
  [20, ["--search-bound", "20"], undefined],
  [21, ["--search-bound", "20"], 20],
];

for (const [size, args, bound] of searched) {
  test(`${size} operations on a key of a policy, ${args.join(" ") || "no bound given"}`, async () => {
    const policy = "ledger_parity.spec.bosatsu";
    writeFileSync(join(folder, policy), original(policy));
    const transfer = (id: string, target: string) => ({
      id,
      operation: "transfer",
      input: { source: "A", target, amount: "2" },
    });
    const together = Array.from({ length: size }, (_, at) => transfer(`t${at + 1}`, "D"));
    writeFileSync(join(folder, batchName), JSON.stringify([...together, transfer("apart", "B")]));
    const sources = names.with(1, policy);
    const { status, stdout } = await yichus(
      ...["admit", ...sources, "--batch", batchName, "--result", "admission.json", "--explain"],
      ...args,
    );
    const result = readFileSync(join(folder, "admission.json"), "utf8");
    const { operations, admitted } = decodeAdmission(result);
    expect(certify(result)).toMatchObject({ ok: true });
    if (bound === undefined) {
      expect(status).toBe(0);
      expect(stdout).toContain(`${size + 1} admitted, 0 deferred, 0 inconclusive.`);
      expect(admitted).toHaveLength(size + 1);
      return;
    }
    expect(status).toBe(1);
    expect(stdout).toContain(`1 admitted, 0 deferred, ${size} inconclusive.`);
    for (const { id } of together) {
      expect(stdout).toContain(
        `${id} is inconclusive: ${size} operations must be searched together, but the search bound is ${bound}.`,
      );
    }
    expect(operations[0]).toMatchObject({
      reason: "search bound exhausted",
      about: { component: 0, size, bound },
    });
    // What is not decided is not written, and holds nothing that others could have.
    expect(admitted).toEqual(["apart"]);
  });
}

test("help exits with 0 and shows an example", async () => {
  const { status, stdout } = await yichus("admit", "--help");
  expect(status).toBe(0);
  expect(stdout).toContain("--batch batch-sample.json --result admission.json");
});

test("a queue is made, carried, written anew, and what is left out again and again is named", async () => {
  const carry = [...line, "--carry", "deferred.json"];
  const ages = (): readonly string[] => {
    const { operations } = JSON.parse(readFileSync(join(folder, "deferred.json"), "utf8"));
    return operations.map(({ id, age }: { id: string; age: number }) => `${id} ${age}`);
  };
  expect(await yichus(...carry)).toMatchObject({ status: 0, stderr: "" });
  expect(ages()).toEqual(["t4 1", "t6 1", "t7 1"]);
  writeFileSync(
    join(folder, batchName),
    '[{"id": "u1", "operation": "transfer", "input": {"source": "A", "target": "B", "amount": 150}}]',
  );
  // Those who wait are asked first, so this time it is the new one that finds no room.
  expect(await yichus(...carry)).toMatchObject({ status: 0, stderr: "" });
  expect(ages()).toEqual(["u1 1"]);
  writeFileSync(
    join(folder, batchName),
    '[{"id": "big", "operation": "transfer", "input": {"source": "A", "target": "B", "amount": 201}}]',
  );
  writeFileSync(join(folder, "deferred.json"), '{"schema": "yichus.deferred/1", "operations": []}');
  await yichus(...carry);
  writeFileSync(join(folder, batchName), "[]");
  await yichus(...carry);
  const { stdout } = await yichus(...carry);
  expect(stdout).toContain("Repeatedly deferred: big");
  expect(ages()).toEqual(["big 3"]);
  const result = readFileSync(join(folder, "admission.json"), "utf8");
  expect(JSON.parse(result)).toMatchObject({ starving: ["big"], operations: [{ age: 2 }] });
  expect(await yichus("verify-certificate", "admission.json")).toMatchObject({ status: 0 });
});

test("a queue that is none, or shares an id with the batch, is refused with its place", async () => {
  const refusal = async (text: string): Promise<string> => {
    writeFileSync(join(folder, "deferred.json"), text);
    const { status, stderr } = await yichus(...line, "--carry", "deferred.json");
    expect(status).toBe(2);
    expect(readFileSync(join(folder, "deferred.json"), "utf8")).toBe(text);
    return stderr;
  };
  const queue = (input: string): string =>
    `{"schema": "yichus.deferred/1", "operations": [{"id": "t1", "operation": "transfer", "input": ${input}, "age": 1}]}`;
  expect(await refusal("{")).toContain("deferred.json:1:2: ");
  expect(await refusal(queue("1"))).toContain("deferred.json: at /operations/0/input: ");
  expect(await refusal(queue('{"source": "A", "target": "B", "amount": 1}'))).toContain(
    'batch-sample.json: at /0/id: the id "t1" is already used by a carried operation.',
  );
});

test("as many as can be, where greed would admit one", async () => {
  const transfer = (id: string, amount: number): object => ({
    id,
    operation: "transfer",
    input: { source: "A", target: "B", amount },
  });
  const batch = [transfer("all", 200), transfer("half", 100), transfer("other", 100)];
  writeFileSync(join(folder, batchName), JSON.stringify(batch));
  expect((await yichus(...line)).stdout).toContain("1 admitted, 2 deferred, 0 inconclusive.");
  const { stdout } = await yichus(...line, "--mode", "maximum", "--replay", "witness");
  expect(stdout).toContain("2 admitted, 1 deferred, 0 inconclusive.");
  expect(stdout).toContain("Replayed through the handlers: 1 orders with 2 steps;");
  expect(await yichus("verify-certificate", "admission.json")).toMatchObject({ status: 0 });
});

test("a result in which a sum was changed is refuted, and what is no result cannot be", async () => {
  await yichus(...line);
  const result = readFileSync(join(folder, "admission.json"), "utf8");
  expect((await yichus("verify-certificate", "admission.json")).stdout).toContain("claims hold.");
  writeFileSync(join(folder, "admission.json"), result.replace('"low": "70"', '"low": "80"'));
  expect(await yichus("verify-certificate", "admission.json")).toMatchObject({
    status: 1,
    stdout: 'Refuted at /keys/0/interval/low: found "80", expected "70".\n',
  });
  expect(await yichus("verify-certificate", batchName)).toMatchObject({ status: 2 });
  expect(await yichus("verify-certificate", "none.json")).toMatchObject({ status: 2 });
});
