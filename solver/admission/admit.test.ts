import { encodeWith } from "@receipts/formats/json/encode-with.ts";
import {
  type Admission,
  anyAdmissionSchema,
  decodeAdmission,
} from "@receipts/formats/solver/admission.ts";
import { formatReplay } from "@receipts/formats/solver/admission-messages.ts";
import { describe, expect, test } from "vitest";
import { verifyCertificate } from "../certificate/certificate.ts";
import {
  admitFiles,
  batchFileName,
  type DemoFiles,
  handlersFileName,
  miniLedger,
  parityLedger as parity,
  replaceInFile,
  specFileName,
  staleReadEdit,
  withFile,
} from "./cases/demo.testing.ts";

const createFileEdit =
  (name: string, from: string, to: string) =>
  (files: DemoFiles): DemoFiles =>
    replaceInFile(files, name, from, to);

async function runAdmission(files: DemoFiles): Promise<Admission> {
  const { result, problems } = await admitFiles(files);
  if (result === undefined) throw new Error(problems);
  expect(encodeWith(anyAdmissionSchema, JSON.parse(result))).toBe(result);
  return decodeAdmission(result);
}

/** Summarizes each verdict as a string, such as `t1 admitted escrow` or `t4 deferred non-negative A`. */
function summarizeVerdicts({ operations }: Admission): readonly string[] {
  return operations.map((operation) => {
    const { id, verdict } = operation;
    if (operation.verdict === "admitted") return `${id} ${verdict} ${operation.path}`;
    if (operation.verdict === "refused") return `${id} ${verdict} ${operation.rule}`;
    if (operation.verdict === "inconclusive") return `${id} ${verdict} ${operation.reason}`;
    const reasons = operation.why.map((each) =>
      "bound" in each ? `${each.bound} ${each.key}` : each.property,
    );
    return `${id} ${verdict} ${reasons.join(" + ")}`;
  });
}

describe("admission of the sample batch of eight transfers", () => {
  test("defers the transfers that would violate a lower or an upper bound on a balance", async () => {
    const outcome = await admitFiles(miniLedger, "error");
    expect(outcome).toMatchObject({ status: 0, problems: "" });
    expect(summarizeVerdicts(decodeAdmission(outcome.result ?? ""))).toEqual([
      "t1 admitted escrow",
      "t2 admitted escrow",
      "t3 admitted escrow",
      "t4 deferred non-negative A",
      "t5 admitted escrow",
      "t6 deferred credit-cap D",
      "t7 deferred non-negative B",
      "t8 admitted escrow",
    ]);
  });

  test("with a property that keeps one balance even, searches for a safe order and also defers the transfer that would make it odd", async () => {
    const outcome = await admitFiles(parity, "error");
    expect(outcome).toMatchObject({ status: 0, problems: "" });
    expect(summarizeVerdicts(decodeAdmission(outcome.result ?? ""))).toEqual([
      "t1 admitted search",
      "t2 admitted escrow",
      "t3 admitted escrow",
      "t4 deferred non-negative A",
      "t5 deferred d-stays-even",
      "t6 deferred credit-cap D",
      "t7 deferred non-negative B",
      "t8 admitted search",
    ]);
  });

  test("prints an explanation for each deferred operation", async () => {
    const { text } = await admitFiles(parity);
    expect(text.split("\n").slice(10)).toEqual([
      "4 admitted, 4 deferred, 0 inconclusive.",
      "Write order: t1 t2 t3 t8",
      "Admitted 4; best in any order 4; one by one in arrival order 5; best in one fixed order 6.",
      "Replayed through the handlers: 3 orders with 12 steps, and 1 of 1 groups over all subsets with 32 steps; every balance matched the specification.",
      "",
      "t4 is deferred by non-negative (A at least 0): it takes 80, but the headroom is 70 (130 of 200 is reserved by t1 and t2), so it is 10 short.",
      "Without t1, t4 would fit.",
      "It would fit with 10 more on A at the start, or if it took at most 70.",
      "t5 is deferred by d-stays-even: every order with t1 and t8 violates the property.",
      "It violates the property even on its own.",
      "t6 is deferred by credit-cap (D at most 200): it adds 25, but the headroom is 20 (30 of 50 is reserved by t1), so it is 5 over.",
      "Without t1, t6 would fit.",
      "It would fit with 5 less on D at the start, or if it added at most 20.",
      "t7 is deferred by non-negative (B at least 0): it takes 20, but the headroom is 15 (45 of 60 is reserved by t3), so it is 5 short.",
      "Without t3, t7 would fit.",
      "It would fit with 5 more on B at the start, or if it took at most 15.",
      "t7 would fit on its own after this write.",
      "The whole batch stays within A's bounds in every order only if A starts with at least 210; it starts with 200.",
      "The whole batch stays within B's bounds in every order only if B starts with at least 65; it starts with 60.",
      "The whole batch stays within D's bounds in every order only if D starts with at least 55 and at most 145; it starts with 150.",
      "",
    ]);
  });

  test("gives the same result regardless of input field order and integer notation", async () => {
    const baseline = await runAdmission(miniLedger);
    const shuffleFields = createFileEdit(
      batchFileName,
      '"source": "A", "target": "D", "amount": "30"',
      '"amount": 30, "target": "D", "source": "A"',
    );
    const { batch: _, ...shuffledResult } = await runAdmission(shuffleFields(miniLedger));
    expect(baseline).toMatchObject(shuffledResult);
  });

  test("an empty batch succeeds with no operations", async () => {
    const outcome = await admitFiles(withFile(miniLedger, batchFileName, "[]"));
    expect(outcome.status).toBe(0);
    expect(decodeAdmission(outcome.result ?? "")).toMatchObject({
      operations: [],
      order: "any",
      rounds: { serial: 0, escrow: 0 },
      replay: { status: "verified", orders: 0, steps: 0 },
    });
  });
});

describe("a bound on a sum of keys", () => {
  const withSumBound = replaceInFile(
    replaceInFile(
      miniLedger,
      specFileName,
      "AllKeys, Key, Entries",
      "AllKeys, Key, SumOf, Entries",
    ),
    specFileName,
    '    AtMost("credit-cap"',
    '    AtLeast("reserve", SumOf(["B", "C"]), _ -> 90),\n    AtMost("credit-cap"',
  );
  const encodeTransfers = (...transfers: readonly (readonly [string, string, number])[]): string =>
    JSON.stringify(
      transfers.map(([source, target, amount], index) => ({
        id: `t${index + 1}`,
        operation: "transfer",
        input: { source, target, amount },
      })),
    );

  test("ignores transfers within the sum and limits transfers out of it", async () => {
    const batchText = encodeTransfers(["B", "C", 60], ["C", "A", 10], ["C", "A", 10]);
    const outcome = await admitFiles(withFile(withSumBound, batchFileName, batchText));
    expect(outcome.status).toBe(0);
    const admission = decodeAdmission(outcome.result ?? "");
    expect(summarizeVerdicts(admission)).toEqual([
      "t1 admitted escrow",
      "t2 admitted escrow",
      "t3 deferred reserve reserve",
    ]);
    expect(admission.keys.at(-1)).toMatchObject({
      key: "reserve",
      sumOf: ["B", "C"],
      initial: "100",
      interval: { low: "90", high: "100" },
    });
    expect(encodeWith(anyAdmissionSchema, admission)).toBe(outcome.result);
    expect(verifyCertificate(outcome.result ?? "")).toMatchObject({ ok: true });
    const tampered = (outcome.result ?? "").replace('"initial": "100"', '"initial": "101"');
    expect(verifyCertificate(tampered)).toMatchObject({ ok: false });
  });

  test("is rejected if it has the name of a key or refers to an unknown key", async () => {
    const nameClash = replaceInFile(withSumBound, specFileName, '"reserve"', '"B"');
    expect((await admitFiles(nameClash)).problems).toContain(
      'The sum bound "B" has the same name as a key.',
    );
    const unknown = replaceInFile(withSumBound, specFileName, '["B", "C"]', '["B", "Z"]');
    expect((await admitFiles(unknown)).problems).toContain(
      'refers to the key "Z", which is not in the state',
    );
  });

  test("makes only the operations on its keys inconclusive if the initial state violates it", async () => {
    const batchText = encodeTransfers(["B", "A", 1], ["A", "D", 1]);
    const belowBound = replaceInFile(
      withFile(withSumBound, batchFileName, batchText),
      specFileName,
      "_ -> 90",
      "_ -> 101",
    );
    const outcome = await admitFiles(belowBound);
    expect(summarizeVerdicts(decodeAdmission(outcome.result ?? ""))).toEqual([
      "t1 inconclusive initial state violates reserve",
      "t2 admitted escrow",
    ]);
    expect(verifyCertificate(outcome.result ?? "")).toMatchObject({ ok: true });
  });
});

describe("a handler that deviates from its specification (model drift) makes the whole batch inconclusive", () => {
  const creditExpression = "now.with_balance(target, balance_of(now, target).add(amount))";
  const cases: readonly (readonly [string, (files: DemoFiles) => DemoFiles, string])[] = [
    [
      "when the handler applies a credit twice",
      createFileEdit(handlersFileName, ".add(amount))", ".add(amount).add(amount))"),
      "Model drift at step 1 of the witness order, t1 (transfer): D should be 180 and is 210. See ledger_handlers.bosatsu:19:10.",
    ],
    [
      "when the handler omits a debit",
      createFileEdit(
        handlersFileName,
        "balance_of(now, source).sub(amount)",
        "balance_of(now, source)",
      ),
      "Model drift at step 1 of the witness order, t1 (transfer): A should be 170 and is 200. See ledger_handlers.bosatsu:19:10.",
    ],
    [
      "when a stale read breaks a transfer from an account to itself",
      (files) =>
        withFile(
          replaceInFile(files, handlersFileName, ...staleReadEdit),
          batchFileName,
          '[{"id": "s", "operation": "transfer", "input": {"source": "C", "target": "C", "amount": 7}}]',
        ),
      "Model drift at step 1 of the witness order, s (transfer): C should be 40 and is 47. See ledger_handlers.bosatsu:19:10.",
    ],
    [
      "when the handler writes a key that no effect declares",
      createFileEdit(
        handlersFileName,
        creditExpression,
        `${creditExpression}.with_balance("FEE", 1)`,
      ),
      "Model drift at step 1 of the witness order, t1 (transfer): FEE should not exist and is 1. See ledger_handlers.bosatsu:19:10.",
    ],
    [
      "when the handler deletes a key",
      createFileEdit(handlersFileName, creditExpression, `${creditExpression}.remove_key("B")`),
      "Model drift at step 1 of the witness order, t1 (transfer): B should be 60 and is missing. See ledger_handlers.bosatsu:19:10.",
    ],
    [
      "when several keys have wrong balances, and the error names the key that the specification lists first",
      createFileEdit(
        handlersFileName,
        creditExpression,
        `${creditExpression}.with_balance("C", 0).with_balance("B", 0)`,
      ),
      "Model drift at step 1 of the witness order, t1 (transfer): B should be 60 and is 0. See ledger_handlers.bosatsu:19:10.",
    ],
    [
      "when a guard stricter than the bound rejects a transfer in some orders only",
      createFileEdit(
        handlersFileName,
        "if now.permits(request)",
        "if cmp_Int(balance_of(now, source), amount.add(40)) matches GT",
      ),
      "Model drift at step 3 of the reverse order, t3 (transfer): B should be 30 and is 75. See ledger_handlers.bosatsu:14:1.",
    ],
    [
      "when the cell's initial state differs from the declared one",
      createFileEdit(
        handlersFileName,
        'cell("accounts", opening)',
        'cell("accounts", opening.with_balance("A", 5))',
      ),
      "Model drift before the first operation: A should be 200 and is 5. See ledger_handlers.bosatsu:11:1.",
    ],
    [
      "when the handler writes twice, and the error points to the last write",
      createFileEdit(
        handlersFileName,
        "    pure(True)",
        "    _ <- accounts.write(opening).bind()\n    pure(True)",
      ),
      "Model drift at step 1 of the witness order, t1 (transfer): A should be 170 and is 200. See ledger_handlers.bosatsu:20:10.",
    ],
  ];
  for (const [name, change, message] of cases) {
    test(name, async () => {
      const outcome = await admitFiles(change(miniLedger));
      expect(outcome.status).toBe(1);
      const admission = decodeAdmission(outcome.result ?? "");
      expect(formatReplay(admission.replay)).toBe(message);
      expect(admission).toMatchObject({ admitted: [], order: "any", price: null });
      expect(
        admission.operations.every(
          (each) => each.verdict === "inconclusive" && each.reason === "model drift",
        ),
      ).toBe(true);
    });
  }

  test("for every operation, including those that were already inconclusive and never ran", async () => {
    const transfer = (id: string, source: string, target: string): object => ({
      id,
      operation: "transfer",
      input: { source, target, amount: "2" },
    });
    const overSearchBound = Array.from({ length: 9 }, (_, index) =>
      transfer(`d${index}`, "A", "D"),
    );
    const operations = [
      ...overSearchBound,
      transfer("unknown", "A", "Z"),
      transfer("runs", "A", "B"),
    ];
    const files = withFile(parity, batchFileName, JSON.stringify(operations));
    const verdictsWithoutDrift = summarizeVerdicts(await runAdmission(files)).map((line) =>
      line.replace(/^\w+ /, ""),
    );
    expect([...new Set(verdictsWithoutDrift)]).toEqual([
      "inconclusive search bound exhausted",
      "inconclusive unknown key",
      "admitted escrow",
    ]);
    const doubleCredit = replaceInFile(
      files,
      handlersFileName,
      ".add(amount))",
      ".add(amount).add(amount))",
    );
    const drifted = await runAdmission(doubleCredit);
    expect(drifted.replay.drift).toMatchObject({ id: "runs", step: 1, key: "B" });
    for (const operation of drifted.operations) {
      expect(operation).toMatchObject({ reason: "model drift", about: { operation: "runs" } });
    }
  });

  test("when a guard is too strict in a state that is only reached by replaying a subset of the operations", async () => {
    // The edited guard rejects t3, the transfer out of B, only when t2 alone has run. None of the full orders that are
    // replayed starts that way.
    const files = createFileEdit(
      handlersFileName,
      "if now.permits(request)",
      'if not(balance_of(now, "A").eq_Int(100).and(source.eq_String("B")))',
    )(miniLedger);
    const { replay } = await runAdmission(files);
    expect(formatReplay(replay)).toContain("of the subset order, t3 (transfer)");
    expect(replay.drift?.after).toEqual(["t2"]);
  });

  test("removing the handler's guard causes no drift and changes only the source digest", async () => {
    const unguarded = createFileEdit(
      handlersFileName,
      "if now.permits(request)",
      "if True",
    )(miniLedger);
    const { sources: _, ...rest } = await runAdmission(unguarded);
    expect(await runAdmission(miniLedger)).toMatchObject(rest);
  });

  test("a handler that itself checks that a balance stays even causes no drift in the order that the search found", async () => {
    const files = createFileEdit(
      handlersFileName,
      "if now.permits(request)",
      'if now.permits(request).and(balance_of(now, "D").mod_Int(2).eq_Int(0))',
    )(parity);
    expect((await runAdmission(files)).replay.status).toBe("verified");
  });
});

const addResetHandler = (body: string): ((files: DemoFiles) => DemoFiles) => {
  return (files) =>
    replaceInFile(
      replaceInFile(
        files,
        handlersFileName,
        "export (accounts, transfer)",
        "export (accounts, transfer, reset)",
      ),
      handlersFileName,
      "# Moves the amount",
      `${body}\n\n# Moves the amount`,
    );
};

/** Makes the handlers import `name` from a separate helper package. */
function withImportedHelper(
  files: DemoFiles,
  name: string,
  definition: string,
  ioImports: string,
): DemoFiles {
  const helperPackage = `package MiniLedger/Tools\nfrom Yichus/IO import ${ioImports}\nexport ${name}\nexposes Yichus/IO\n\n${definition}`;
  return replaceInFile(
    withFile(files, "tools.bosatsu", helperPackage),
    handlersFileName,
    "from MiniLedger/Ledger",
    `from MiniLedger/Tools import ${name}\nfrom MiniLedger/Ledger`,
  );
}

describe("static detection of handlers that write the state cell", () => {
  const allInconclusive = Array.from(
    { length: 8 },
    (_, index) => `t${index + 1} inconclusive unclassified write`,
  );
  const cases: readonly (readonly [string, (files: DemoFiles) => DemoFiles])[] = [
    ["directly", addResetHandler("def reset(_: Int) -> IO[Unit]: accounts.write(opening)")],
    [
      "through a helper",
      addResetHandler(
        "def put(now): accounts.write(now)\n\ndef reset(_: Int) -> IO[Unit]: put(opening)",
      ),
    ],
    [
      "through a helper that takes the cell",
      addResetHandler(
        "def put(place, now): place.write(now)\n\ndef reset(_: Int) -> IO[Unit]: put(accounts, opening)",
      ),
    ],
    [
      "through a helper of a helper",
      addResetHandler(
        "def put(now): accounts.write(now)\n\ndef begin_with(now): put(now)\n\ndef reset(_: Int) -> IO[Unit]: begin_with(opening)",
      ),
    ],
    [
      "in a continuation after a read",
      addResetHandler(
        "def reset(_: Int) -> IO[Unit]: accounts.read().bind(now -> accounts.write(now))",
      ),
    ],
    [
      "in a lambda stored in a list",
      addResetHandler(
        "def reset(_: Int) -> IO[Unit]:\n  match [() -> accounts.write(opening)]:\n    case [first, *_]: first()\n    case []: pure(())",
      ),
    ],
    [
      "in a lambda",
      addResetHandler(
        "def reset(_: Int) -> IO[Unit]:\n  again = () -> accounts.write(opening)\n  again()",
      ),
    ],
    [
      "by passing `write` as an argument",
      addResetHandler(
        "def apply(fn, place, now): fn(place, now)\n\ndef reset(_: Int) -> IO[Unit]: apply(write, accounts, opening)",
      ),
    ],
    [
      "through an alias of the cell",
      addResetHandler("alias = accounts\n\ndef reset(_: Int) -> IO[Unit]: alias.write(opening)"),
    ],
    [
      "through a callback passed to an imported package",
      (files) =>
        addResetHandler(
          "def reset(_: Int) -> IO[Unit]: twice(now -> accounts.write(now), opening)",
        )(
          withImportedHelper(
            files,
            "twice",
            "def twice(act: a -> IO[Unit], value: a) -> IO[Unit]:\n  _ <- act(value).bind()\n  act(value)\n",
            "IO, bind",
          ),
        ),
    ],
    [
      "through an imported alias of `write`",
      (files) =>
        addResetHandler("def reset(_: Int) -> IO[Unit]: put(accounts, opening)")(
          withImportedHelper(files, "put", "put = write\n", "write"),
        ),
    ],
    [
      "through an imported package",
      (files) =>
        addResetHandler("def reset(_: Int) -> IO[Unit]: put(accounts, opening)")(
          withImportedHelper(
            files,
            "put",
            "def put(place: Cell[a], value: a) -> IO[Unit]: write(place, value)\n",
            "Cell, IO, write",
          ),
        ),
    ],
  ];
  for (const [name, change] of cases) {
    test(`a handler with no declared effects that writes ${name}: every operation is inconclusive`, async () => {
      const outcome = await admitFiles(change(miniLedger));
      expect(outcome.problems).not.toContain("error");
      expect(outcome.status).toBe(1);
      const admission = decodeAdmission(outcome.result ?? "");
      expect(summarizeVerdicts(admission)).toEqual(allInconclusive);
      expect(admission.replay.status).toBe("not run");
      expect(admission.price).toBeNull();
    });
  }

  test("a handler that only reads the state or writes another cell is admitted without declared effects", async () => {
    const change = addResetHandler(
      'audit = cell("audit", 0)\n\ndef reset(_: Int) -> IO[Int]:\n  now <- accounts.read().bind()\n  _ <- audit.write(1).bind()\n  pure(now.balance_of("A"))',
    );
    const addResetOperation = createFileEdit(
      batchFileName,
      "[",
      '[\n  { "id": "t0", "operation": "reset", "input": 3 },',
    );
    const admission = await runAdmission(addResetOperation(change(miniLedger)));
    expect(summarizeVerdicts(admission)[0]).toBe("t0 admitted escrow");
    expect(admission.operations[0]).toMatchObject({ footprint: [], effects: [], input: "3" });
    expect(admission.admitted).toHaveLength(6);
  });

  const replaceWrite = (step: string, definitions = ""): ((files: DemoFiles) => DemoFiles) => {
    return (files) =>
      replaceInFile(
        replaceInFile(files, handlersFileName, "_ <- accounts.write(now).bind()", step),
        handlersFileName,
        "# Moves the amount",
        `${definitions}# Moves the amount`,
      );
  };
  const logCellDefinition = 'log = cell("log", opening)\n\n';
  const nonWritingHandlerCases: readonly (readonly [string, (files: DemoFiles) => DemoFiles])[] = [
    ["does nothing", replaceWrite("_ = now")],
    [
      "has a helper that writes another cell",
      replaceWrite("_ <- put(now).bind()", `${logCellDefinition}def put(now): log.write(now)\n\n`),
    ],
    [
      "has a lambda that writes another cell",
      replaceWrite("put = after -> log.write(after)\n    _ <- put(now).bind()", logCellDefinition),
    ],
    [
      "passes the cell to an imported package that only reads it",
      (files) =>
        replaceWrite("_ = now\n    _ <- put(accounts).bind()")(
          withImportedHelper(
            files,
            "put",
            "def put(place: Cell[a]) -> IO[a]: read(place)\n",
            "Cell, IO, read",
          ),
        ),
    ],
  ];
  for (const [name, change] of nonWritingHandlerCases) {
    test(`operations are inconclusive if their handler has declared effects but ${name}`, async () => {
      const admission = await runAdmission(change(miniLedger));
      expect(summarizeVerdicts(admission)).toEqual(
        Array.from({ length: 8 }, (_, index) => `t${index + 1} inconclusive no implementing write`),
      );
      expect(admission.admitted).toEqual([]);
      expect(admission.replay.status).toBe("not run");
    });
  }
});

describe("a handler with no declared effects that reads the state", () => {
  const createBoxProgram = (fieldType: string, fieldValue: string, pokeBody: string): DemoFiles =>
    new Map([
      [
        "box.bosatsu",
        `package Box/Box
from Yichus/IO import IO, bind, cell, pure, read, write
from Yichus/Spec import Spec, Operation, Inc, Balances
export (Box(), box, put, poke, spec)
exposes (Yichus/IO, Yichus/Spec)

struct Box(amount: Int, more: ${fieldType})

box = cell("box", Box(0, ${fieldValue}))

def put(amount: Int) -> IO[Unit]:
  Box(now, more) <- box.read().bind()
  box.write(Box(now.add(amount), more))

def poke(_: Int) -> IO[Unit]:
  Box(_, more) <- box.read().bind()
  ${pokeBody}

def amount_in(Box(amount, _): Box, _: String) -> Int: amount

spec: Spec[Box] = Spec {
  cell: "box",
  initial: Box(0, ${fieldValue}),
  view: Balances(state -> [("box", amount_in(state, "box"))], amount_in),
  operations: [Operation("put", [Inc(_ -> "box", amount -> amount)])],
}
`,
      ],
      [batchFileName, '[{"id": "p", "operation": "put", "input": 3}]'],
    ]);

  test("counts as a writer of the state if the state can contain an IO action", async () => {
    const admission = await runAdmission(createBoxProgram("IO[Unit]", "pure(())", "more"));
    expect(summarizeVerdicts(admission)).toEqual(["p inconclusive unclassified write"]);
  });

  test("does not count as a writer if the state cannot contain an IO action", async () => {
    const admission = await runAdmission(
      createBoxProgram("Option[Int]", "None", "_ = more\n  pure(())"),
    );
    expect(summarizeVerdicts(admission)).toEqual(["p admitted escrow"]);
  });
});
