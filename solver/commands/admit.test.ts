import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { decodeAdmission } from "@receipts/formats/solver/admission.ts";
import { afterAll, beforeEach, expect, test } from "vitest";
import { verifyCertificate } from "../certificate/certificate.ts";
import { admit } from "../index.ts";
import { createDirectoryRunner } from "./yichus.testing.ts";

/** These tests run the command in a temporary directory that contains the admission demo's files. */

const demo = new URL("../../content/demos/admission/", import.meta.url);
const names = ["ledger.bosatsu", "ledger.spec.bosatsu", "ledger_handlers.bosatsu"];
const batchName = "batch-sample.json";
const directory = mkdtempSync(join(tmpdir(), "yichus-"));
afterAll(() => rmSync(directory, { recursive: true }));

const readOriginal = (name: string): string => readFileSync(new URL(name, demo), "utf8");

beforeEach(() => {
  for (const name of readdirSync(directory)) rmSync(join(directory, name));
  for (const name of [...names, batchName])
    writeFileSync(join(directory, name), readOriginal(name));
});

const yichus = createDirectoryRunner(directory);

function edit(name: string, from: string, to: string): void {
  writeFileSync(join(directory, name), readOriginal(name).replace(from, to));
}

const admitArgs = ["admit", ...names, "--batch", batchName, "--result", "admission.json"];

test("admit on a valid batch exits with 0, prints a table, and writes the same result as the library function", async () => {
  const { status, stdout, stderr } = await yichus(...admitArgs);
  expect({ status, stderr }).toEqual({ status: 0, stderr: "" });
  expect(stdout).toContain("5 admitted, 3 deferred, 0 inconclusive.");
  const libraryResult = await admit({
    sources: names.map((path) => ({ path, text: readOriginal(path) })),
    batch: { path: batchName, text: readOriginal(batchName) },
  });
  const { document } = libraryResult.ok ? libraryResult : {};
  expect(readFileSync(join(directory, "admission.json"), "utf8")).toBe(document);
  expect(readdirSync(directory)).toHaveLength(5);
  expect((await yichus(...admitArgs, "--format", "json")).stdout).toBe(document);
});

test("admit exits with 1 and reports the source line when a handler credits twice the amount that the specification declares", async () => {
  edit("ledger_handlers.bosatsu", ".add(amount))", ".add(amount).add(amount))");
  const { status, stdout } = await yichus(...admitArgs);
  expect(status).toBe(1);
  expect(stdout).toContain(
    "t1 (transfer): D should be 180 and is 210. See ledger_handlers.bosatsu:19:10.",
  );
  expect(existsSync(join(directory, "admission.json"))).toBe(true);
});

test("admit exits with 2, reports the location and writes no result when a source has a syntax error", async () => {
  edit("ledger_handlers.bosatsu", "pure(True)", "pure(True");
  const { status, stdout, stderr } = await yichus(...admitArgs);
  expect({ status, stdout }).toEqual({ status: 2, stdout: "" });
  expect(stderr).toContain("ledger_handlers.bosatsu:21:3: ParseFailure");
  expect(existsSync(join(directory, "admission.json"))).toBe(false);
});

test("admit exits with 2, reports the location and writes no result when the batch is malformed", async () => {
  edit(batchName, '"amount": "100"', '"amount": 1.5');
  const { status, stderr } = await yichus(...admitArgs);
  expect(status).toBe(2);
  expect(stderr).toBe(
    "batch-sample.json: at /1/input/amount: expected an integer, as a number or a decimal string, found a non-integer number.\n",
  );
  expect(existsSync(join(directory, "admission.json"))).toBe(false);
});

const usageErrors: readonly (readonly [readonly string[], string])[] = [
  [["admit", "ledger.bosatsu"], "missing required option --batch <file>"],
  [
    ["admit", ...names, "--batch", "none.json"],
    "none.json: cannot be read: no such file was provided.",
  ],
  [["admit", "none.bosatsu", "--batch", batchName], "none.bosatsu: no such file or directory."],
  [[...admitArgs, "--search-bound", "21"], "a whole number from 0 to 20, not"],
  [[...admitArgs, "--search-bound", "-1"], "a whole number from 0 to 20, not"],
  [[...admitArgs, "--format", "xml"], "--format takes text or json"],
  [["admitt"], 'unknown command "admitt"'],
];

for (const [args, expected] of usageErrors) {
  test(`yichus ${args.join(" ")} exits with 2 and prints the usage error`, async () => {
    const { status, stdout, stderr } = await yichus(...args);
    expect({ status, stdout }).toEqual({ status: 2, stdout: "" });
    expect(stderr).toContain(expected);
  });
}

/**
 * Each case lists the number of operations that must be searched together, the arguments, and the search bound that
 * the report mentions (undefined if every operation is decided).
 */
const searchBoundCases: readonly (readonly [number, readonly string[], number | undefined])[] = [
  [8, [], undefined],
  [9, [], 8],
  [9, ["--search-bound", "9"], undefined],
  [1, ["--search-bound", "0"], 0],
  [20, ["--search-bound", "20"], undefined],
  [21, ["--search-bound", "20"], 20],
];

for (const [size, args, bound] of searchBoundCases) {
  test(`admit decides ${size} operations that change a property's key only if they fit in the search bound (${args.join(" ") || "default bound"})`, async () => {
    const specFile = "ledger_parity.spec.bosatsu";
    writeFileSync(join(directory, specFile), readOriginal(specFile));
    const transfer = (id: string, target: string) => ({
      id,
      operation: "transfer",
      input: { source: "A", target, amount: "2" },
    });
    const groupedOperations = Array.from({ length: size }, (_, index) =>
      transfer(`t${index + 1}`, "D"),
    );
    writeFileSync(
      join(directory, batchName),
      JSON.stringify([...groupedOperations, transfer("apart", "B")]),
    );
    const sources = names.with(1, specFile);
    const { status, stdout } = await yichus(
      ...["admit", ...sources, "--batch", batchName, "--result", "admission.json", "--explain"],
      ...args,
    );
    const result = readFileSync(join(directory, "admission.json"), "utf8");
    const { operations, admitted } = decodeAdmission(result);
    expect(verifyCertificate(result)).toMatchObject({ ok: true });
    if (bound === undefined) {
      expect(status).toBe(0);
      expect(stdout).toContain(`${size + 1} admitted, 0 deferred, 0 inconclusive.`);
      expect(admitted).toHaveLength(size + 1);
      return;
    }
    expect(status).toBe(1);
    expect(stdout).toContain(`1 admitted, 0 deferred, ${size} inconclusive.`);
    for (const { id } of groupedOperations) {
      expect(stdout).toContain(
        `${id} is inconclusive: ${size} operations must be searched together, but the search bound is ${bound}.`,
      );
    }
    expect(operations[0]).toMatchObject({
      reason: "search bound exhausted",
      about: { component: 0, size, bound },
    });
    // An undecided operation is not written, and reserves no headroom.
    expect(admitted).toEqual(["apart"]);
  });
}

test("admit --help exits with 0 and shows an example", async () => {
  const { status, stdout } = await yichus("admit", "--help");
  expect(status).toBe(0);
  expect(stdout).toContain("--batch batch-sample.json --result admission.json");
});

test("--carry creates and rewrites the queue, and reports repeatedly deferred operations", async () => {
  const carry = [...admitArgs, "--carry", "deferred.json"];
  const readAges = (): readonly string[] => {
    const { operations } = JSON.parse(readFileSync(join(directory, "deferred.json"), "utf8"));
    return operations.map(({ id, age }: { id: string; age: number }) => `${id} ${age}`);
  };
  expect(await yichus(...carry)).toMatchObject({ status: 0, stderr: "" });
  expect(readAges()).toEqual(["t4 1", "t6 1", "t7 1"]);
  writeFileSync(
    join(directory, batchName),
    '[{"id": "u1", "operation": "transfer", "input": {"source": "A", "target": "B", "amount": 150}}]',
  );
  // Without a state, the admitted amounts could be spent again.
  expect(await yichus(...carry)).toMatchObject({
    status: 2,
    stderr: expect.stringContaining("--state is missing"),
  });
  const queue = join(directory, "deferred.json");
  writeFileSync(
    queue,
    JSON.stringify({ ...JSON.parse(readFileSync(queue, "utf8")), admitted: [] }),
  );
  // Queued operations are decided first, so this time the new operation lacks headroom.
  expect(await yichus(...carry)).toMatchObject({ status: 0, stderr: "" });
  expect(readAges()).toEqual(["u1 1"]);
  writeFileSync(
    join(directory, batchName),
    '[{"id": "big", "operation": "transfer", "input": {"source": "A", "target": "B", "amount": 201}}]',
  );
  writeFileSync(
    join(directory, "deferred.json"),
    '{"schema": "yichus.deferred/1", "operations": []}',
  );
  await yichus(...carry);
  writeFileSync(join(directory, batchName), "[]");
  await yichus(...carry);
  const { stdout } = await yichus(...carry);
  expect(stdout).toContain("Repeatedly deferred: big");
  expect(readAges()).toEqual(["big 3"]);
  const result = readFileSync(join(directory, "admission.json"), "utf8");
  expect(JSON.parse(result)).toMatchObject({ starving: ["big"], operations: [{ age: 2 }] });
  expect(await yichus("verify-certificate", "admission.json")).toMatchObject({ status: 0 });
});

test("admit rejects a --carry queue that is malformed or shares an id with the batch, and reports the location", async () => {
  const runWithInvalidQueue = async (text: string): Promise<string> => {
    writeFileSync(join(directory, "deferred.json"), text);
    const { status, stderr } = await yichus(...admitArgs, "--carry", "deferred.json");
    expect(status).toBe(2);
    expect(readFileSync(join(directory, "deferred.json"), "utf8")).toBe(text);
    return stderr;
  };
  const queue = (input: string): string =>
    `{"schema": "yichus.deferred/1", "operations": [{"id": "t1", "operation": "transfer", "input": ${input}, "age": 1}]}`;
  expect(await runWithInvalidQueue("{")).toContain("deferred.json:1:2: ");
  expect(await runWithInvalidQueue(queue("1"))).toContain(
    "deferred.json: at /operations/0/input: ",
  );
  expect(await runWithInvalidQueue(queue('{"source": "A", "target": "B", "amount": 1}'))).toContain(
    'batch-sample.json: at /0/id: the id "t1" is already used by a carried operation.',
  );
});

test("--mode maximum admits two operations where greedy mode admits one", async () => {
  const transfer = (id: string, amount: number): object => ({
    id,
    operation: "transfer",
    input: { source: "A", target: "B", amount },
  });
  const batch = [transfer("all", 200), transfer("half", 100), transfer("other", 100)];
  writeFileSync(join(directory, batchName), JSON.stringify(batch));
  expect((await yichus(...admitArgs)).stdout).toContain("1 admitted, 2 deferred, 0 inconclusive.");
  const { stdout } = await yichus(...admitArgs, "--mode", "maximum", "--replay", "witness");
  expect(stdout).toContain("2 admitted, 1 deferred, 0 inconclusive.");
  expect(stdout).toContain("Replayed through the handlers: 1 order with 2 steps;");
  expect(await yichus("verify-certificate", "admission.json")).toMatchObject({ status: 0 });
});

test("verify-certificate exits with 1 for a result with an altered interval, and with 2 for a file that is not a result", async () => {
  await yichus(...admitArgs);
  const result = readFileSync(join(directory, "admission.json"), "utf8");
  expect((await yichus("verify-certificate", "admission.json")).stdout).toContain("claims hold.");
  writeFileSync(join(directory, "admission.json"), result.replace('"low": "70"', '"low": "80"'));
  expect(await yichus("verify-certificate", "admission.json")).toMatchObject({
    status: 1,
    stdout: 'Refuted at /keys/0/interval/low: found "80", expected "70".\n',
  });
  expect(await yichus("verify-certificate", batchName)).toMatchObject({ status: 2 });
  expect(await yichus("verify-certificate", "none.json")).toMatchObject({ status: 2 });
});
