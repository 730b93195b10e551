import { describe, expect, test } from "vitest";
import {
  admitFiles,
  batchFileName,
  type DemoFiles,
  miniLedger as demo,
  domainFileName,
  handlersFileName,
  replaceInFile,
  specFileName,
  withFile,
  withoutPositiveAmountRule,
} from "./cases/demo.testing.ts";

/** Tests for errors that prevent deciding a batch. Each gives one message with its location, and no result. */

const miniLedger = withoutPositiveAmountRule(demo);
const operation = 'Operation("transfer", [Dec(source_of, amount_of), Inc(target_of, amount_of)])';

/** Returns the first two lines of the error: its location and its message. */
async function getErrorMessage(files: DemoFiles): Promise<string> {
  const outcome = await admitFiles(files);
  expect(outcome).toMatchObject({ status: 2, result: undefined, text: "" });
  return outcome.problems.split("\n").slice(0, 2).join(" ").trim();
}

const editSpec =
  (from: string, to: string) =>
  (files: DemoFiles): DemoFiles =>
    replaceInFile(files, specFileName, from, to);

const withView =
  (view: string) =>
  (files: DemoFiles): DemoFiles =>
    replaceInFile(
      replaceInFile(
        replaceInFile(
          files,
          specFileName,
          "Entries(accounts -> accounts, balance -> balance)",
          view,
        ),
        specFileName,
        "Key, Entries\n",
        "Key, Balances\n",
      ),
      specFileName,
      "floor_of, cap_of",
      "balance_of, floor_of, cap_of",
    );

/** Replaces the operation with `expression`, and adds the definitions that it needs. */
const withOperation =
  (expression: string, definitions: string) =>
  (files: DemoFiles): DemoFiles =>
    replaceInFile(
      replaceInFile(files, specFileName, operation, expression),
      specFileName,
      "spec: Spec",
      `${definitions}\n\nspec: Spec`,
    );

const sourceCases: readonly (readonly [string, (files: DemoFiles) => DemoFiles, string])[] = [
  [
    "a syntax error",
    (files) => replaceInFile(files, handlersFileName, "pure(True)", "pure(True"),
    "ledger_handlers.bosatsu:21:3: ParseFailure Expected `,` or `)`, but found `else`, in the arguments starting at 20:9.",
  ],
  [
    "no specification",
    (files) => new Map([...files].filter(([name]) => name !== specFileName)),
    "No package exports a specification, a value of type Spec[state] from Yichus/Spec.",
  ],
  [
    "two specifications",
    (files) => {
      const text = files.get(specFileName) ?? "";
      return withFile(files, "other.bosatsu", text.replace("MiniLedger/Spec", "MiniLedger/Other"));
    },
    "ledger.spec.bosatsu:16:1 There are two specifications: MiniLedger/Other::spec and MiniLedger/Spec::spec.",
  ],
  [
    "an operation without a handler",
    editSpec('Operation("transfer"', 'Operation("transfers"'),
    "ledger.spec.bosatsu:22:15 The specification declares the operation `transfers`, but no package exports a handler of that name.",
  ],
  [
    "an operation declared twice",
    editSpec(`${operation},`, `${operation}, ${operation},`),
    "ledger.spec.bosatsu:16:1 The specification declares the operation `transfer` twice.",
  ],
  [
    "effects whose input type differs from the handler's",
    withOperation(
      'Operation("transfer", [Dec(text -> text, (_: String) -> 1)])',
      "_ = (source_of, target_of, amount_of, Inc(source_of, amount_of))",
    ),
    "ledger.spec.bosatsu:24:27 The rows of `transfer` have an input type that is unknown or differs from the handler's.",
  ],
  [
    "effects whose input type is a helper's type parameter",
    withOperation(
      'rows_of("transfer", source_of, amount_of)',
      '_ = (target_of, Inc(source_of, amount_of))\n\ndef rows_of[a](_: String, key: a -> String, amount: a -> Int) -> Operation:\n  Operation("transfer", [Dec(key, amount)])',
    ),
    "ledger.spec.bosatsu:19:25 The rows of `transfer` have an input type that is unknown or differs from the handler's.",
  ],
  [
    "effects extracted from another operation",
    withOperation(
      `match ${operation}:\n      case Operation(_, rows): Operation("transfer", rows)`,
      "",
    ),
    "ledger.spec.bosatsu:25:54 The rows of `transfer` have an input type that is unknown or differs from the handler's.",
  ],
  [
    "an operation name that is not a string literal",
    withOperation(
      "Operation(name, [Dec(source_of, amount_of), Inc(target_of, amount_of)])",
      'name = "transfer"',
    ),
    "ledger.spec.bosatsu:24:15 The name passed to `Operation` must be a string literal.",
  ],
  [
    "`Operation` passed as a function",
    withOperation(
      "apply(Operation, [Dec(source_of, amount_of), Inc(target_of, amount_of)])",
      'def apply(make, rows): make("transfer", rows)',
    ),
    "ledger.spec.bosatsu:24:11 `Operation` is passed as a function here, so its arguments cannot be checked.",
  ],
  [
    "two bounds with the same name",
    editSpec('"credit-cap"', '"non-negative"'),
    'ledger.spec.bosatsu:16:1 Two bounds or properties are named "non-negative".',
  ],
  [
    "a bound on a key that does not exist",
    (files) => replaceInFile(files, domainFileName, 'credit_account = "D"', 'credit_account = "Z"'),
    'ledger.spec.bosatsu:16:1 The bound "credit-cap" refers to the key "Z", which is not in the state.',
  ],
  [
    "a property that reads a key that does not exist",
    (files) =>
      replaceInFile(
        replaceInFile(
          files,
          specFileName,
          "  ],\n}",
          '  ],\n  properties: [KeyProperty("p", ["A", "Z"], _ -> True)],\n}',
        ),
        specFileName,
        "Entries\n",
        "Entries, KeyProperty\n",
      ),
    'ledger.spec.bosatsu:16:1 The property "p" reads the key "Z", which is not in the state.',
  ],
  [
    "a balance view that lists a key twice",
    withView('Balances(_ -> [("A", 1), ("B", 2), ("C", 3), ("D", 4), ("A", 1)], balance_of)'),
    'ledger.spec.bosatsu:16:1 The view lists the key "A" twice.',
  ],
  [
    "a balance view whose list of balances disagrees with its lookup by key",
    withView('Balances(_ -> [("A", 200), ("B", 60), ("C", 40), ("D", 4)], balance_of)'),
    `ledger.spec.bosatsu:16:1 The view's listing and its lookup return different balances for "D".`,
  ],
  [
    "a cell name that no package exports",
    editSpec('"accounts"', '"balances"'),
    'ledger.spec.bosatsu:16:1 The specification names the cell "balances", but no package exports a cell of that name.',
  ],
  [
    "a cell that is not exported",
    (files) =>
      replaceInFile(files, handlersFileName, "export (accounts, transfer)", "export transfer"),
    'ledger.spec.bosatsu:16:1 The specification names the cell "accounts", but no package exports a cell of that name.',
  ],
  [
    "a cell whose type differs from the state's",
    (files) =>
      ["accounts.read()", "accounts.write("].reduce(
        (all, use) => replaceInFile(all, handlersFileName, use, use.replace("accounts", "other")),
        replaceInFile(
          files,
          handlersFileName,
          'accounts = cell("accounts", opening)',
          'accounts = cell("accounts", 3)\n\nother = cell("other", opening)',
        ),
      ),
    'ledger_handlers.bosatsu:11:1 The cell "accounts" has a different type from the state in the specification.',
  ],
  [
    "two cells with the same name",
    (files) =>
      replaceInFile(
        replaceInFile(files, handlersFileName, "export (accounts", "export (second, accounts"),
        handlersFileName,
        "# Moves the amount",
        'second = cell("accounts", opening)\n\n# Moves the amount',
      ),
    'ledger_handlers.bosatsu:11:1 Two cells are named "accounts".',
  ],
  [
    "two handlers with the same name",
    (files) =>
      withFile(
        files,
        "more.bosatsu",
        "package MiniLedger/More\nfrom Yichus/IO import IO, pure\nexport transfer\nexposes Yichus/IO\n\ndef transfer(n: Int) -> IO[Int]: pure(n)\n",
      ),
    "more.bosatsu:6:1 Both MiniLedger/Handlers and MiniLedger/More export a handler `transfer`.",
  ],
];

describe("admission reports an error for invalid sources", () => {
  for (const [name, change, expected] of sourceCases) {
    test(name, async () => {
      expect(await getErrorMessage(change(miniLedger))).toBe(expected);
    });
  }

  test("a lint is an error unless lints are set to warn", async () => {
    const files = replaceInFile(miniLedger, handlersFileName, "if now.permits(request)", "if True");
    const strict = await admitFiles(files, "error");
    expect(strict.status).toBe(2);
    expect(strict.problems).toContain("ledger_handlers.bosatsu:5:");
    expect((await admitFiles(files, "warn")).status).toBe(0);
  });
});

describe("admission rejects a whole batch that contains", () => {
  const t1 = '{ "source": "A", "target": "D", "amount": "30" }';
  const batchCases: readonly (readonly [string, string, string, string])[] = [
    ["invalid JSON", "[\n", "[\n,", "batch-sample.json:2:1: expected a value, found `,`."],
    [
      "a duplicate JSON key",
      '"id": "t1",',
      '"id": "t1", "id": "t1",',
      'batch-sample.json:2:17: the key "id" appears twice.',
    ],
    [
      "a duplicate id",
      '"id": "t2"',
      '"id": "t1"',
      'batch-sample.json: at /1/id: the id "t1" is already used by operation 0.',
    ],
    [
      "an unknown operation",
      '"operation": "transfer"',
      '"operation": "constructor"',
      'batch-sample.json: at /0/operation: there is no handler "constructor".',
    ],
    [
      "a missing field",
      t1,
      '{ "source": "A", "amount": "30" }',
      "batch-sample.json: at /0/input/target: the field target of Transfer is missing.",
    ],
    [
      "an unknown field",
      t1,
      '{ "source": "A", "target": "D", "amount": "30", "memo": "" }',
      'batch-sample.json: at /0/input/memo: Transfer has no field "memo".',
    ],
    [
      "a field of the wrong type",
      '"source": "A"',
      '"source": 7',
      "batch-sample.json: at /0/input/source: expected a string, found an integer.",
    ],
    [
      "a fractional amount",
      '"30"',
      "1.5",
      "batch-sample.json: at /0/input/amount: expected an integer, as a number or a decimal string, found a non-integer number.",
    ],
    [
      "a null amount",
      '"30"',
      "null",
      "batch-sample.json: at /0/input/amount: expected an integer, as a number or a decimal string, found null.",
    ],
    [
      "a non-numeric amount",
      '"30"',
      '"12abc"',
      'batch-sample.json: at /0/input/amount: expected an integer, as a number or a decimal string, found "12abc".',
    ],
    [
      "an operation without an id",
      '"id": "t1", ',
      "",
      "batch-sample.json: at /0/id: the operation has no id.",
    ],
  ];
  for (const [name, from, to, expected] of batchCases) {
    test(name, async () => {
      expect(await getErrorMessage(replaceInFile(miniLedger, batchFileName, from, to))).toBe(
        expected,
      );
    });
  }
});
