import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { InputError } from "../../program/input-error.ts";
import {
  batchFileName,
  compileFiles,
  type DemoFiles,
  miniLedger,
  parityLedger,
  replaceInFile,
  withFile,
  withoutPositiveAmountRule,
} from "../cases/demo.testing.ts";
import type { BatchDecision } from "../decide-batch.ts";
import { decideBatch } from "../decide-batch.ts";
import { exportTigerBeetle } from "./tigerbeetle.ts";
import { exportTlaModule } from "./tla.ts";
import { assertValidTla } from "./tla-syntax.testing.ts";

const boundsOnlyLedger = withoutPositiveAmountRule(miniLedger);
const evenBalanceLedger = withoutPositiveAmountRule(parityLedger);
const readGolden = (name: string): string =>
  readFileSync(new URL(`golden/${name}`, import.meta.url), "utf8");

function decideFiles(files: DemoFiles): BatchDecision {
  return decideBatch(compileFiles(files), files.get(batchFileName) ?? "", { searchBound: 8 });
}

test("the TLA+ export of a batch with a property matches the golden file", () => {
  expect(exportTlaModule(decideFiles(evenBalanceLedger), "Admission")).toBe(
    readGolden("Admission.tla"),
  );
});

test("the TigerBeetle export of the sample batch matches the golden file", () => {
  expect(exportTigerBeetle(decideFiles(boundsOnlyLedger))).toBe(readGolden("transfers.json"));
});

/** Returns the body of a TLA+ definition, with sequences and sets rewritten as JSON arrays. */
function readDefinition(module: string, name: string): string {
  const text = new RegExp(`^${name} == ?([^]*?)(?=\\n\\n|\\n\\w+ ==|\\n====)`, "m").exec(
    module,
  )?.[1];
  if (text === undefined) throw new Error(`no ${name}`);
  return text.replaceAll("<<", "[").replaceAll(">>", "]").replaceAll("{", "[").replaceAll("}", "]");
}

test.for([
  ["bounds-only", boundsOnlyLedger],
  ["bounds-and-property", evenBalanceLedger],
] as const)("the claims in the %s TLA+ module hold when every order is enumerated", ([, files]) => {
  const module = exportTlaModule(decideFiles(files), "Admission");
  const readJsonDefinition = (name: string): unknown => JSON.parse(readDefinition(module, name));
  const [initial, effects, admitted] = ["Initial", "Effect", "Admitted"].map(
    readJsonDefinition,
  ) as [number[], number[][], number[]];
  const bounds = [
    ...readDefinition(module, "BoundsHold").matchAll(/balance\[(\d+)\] (>=|<=) (-?\d+)/g),
  ];
  expect(bounds.length).toBe(5);
  const holds = (balance: readonly number[]): boolean =>
    bounds.every(([, key, relation, limit]) => {
      const value = balance[Number(key) - 1] ?? Number.NaN;
      return relation === ">=" ? value >= Number(limit) : value <= Number(limit);
    });
  // Mirrors the module's Init and Next: visits every state that some order of the set reaches.
  const holdsInEveryOrder = (set: readonly number[], balance: readonly number[]): boolean =>
    holds(balance) &&
    set.every((i) =>
      holdsInEveryOrder(
        set.filter((other) => other !== i),
        balance.map((value, key) => value + (effects[i - 1]?.[key] ?? 0)),
      ),
    );
  expect(holdsInEveryOrder(admitted, initial)).toBe(true);
  const deferred = JSON.parse(
    /any i of \{(.*)\}/.exec(module)?.[0].slice(9).replace("{", "[").replace("}", "]") ?? "",
  );
  expect(deferred.length).toBeGreaterThan(0);
  for (const extra of deferred)
    expect(holdsInEveryOrder([...admitted, extra], initial)).toBe(false);
});

const zeroAmount = replaceInFile(
  boundsOnlyLedger,
  batchFileName,
  '"amount": "30"',
  '"amount": "0"',
);
const empty = withFile(boundsOnlyLedger, batchFileName, "[]");
const commentDelimiterInId = replaceInFile(
  evenBalanceLedger,
  batchFileName,
  '"id": "t1"',
  '"id": "(* \\u2028 ==== *) \\\\*"',
);

test.for([
  ["a ledger with only bounds", boundsOnlyLedger],
  ["a ledger with bounds and a property", evenBalanceLedger],
  ["a zero-amount transfer", zeroAmount],
  ["an empty batch", empty],
  ["an id that contains comment delimiters", commentDelimiterInId],
] as const)("the TLA+ export for %s is syntactically valid", ([, files]) => {
  expect(() => assertValidTla(exportTlaModule(decideFiles(files), "Admission"))).not.toThrow();
});

test.for([
  ["Keys == 1..4", "Keys = 1..4", "expected `==`"],
  ["<<-30, 0, 0, 30>>,", "<<-30, 0, 0, 30>>", "expected `>>`"],
  ["{1, 2, 3, 8}", "{1, 2, 3, 8", "expected `}`"],
  ["Start == balance", "Start == ballance", "ballance is used before it is declared"],
  ["Init == Start", "Keys == Start", "Keys is declared twice"],
  ["Change(i) /\\ done'", "Change /\\ done'", "expected `(`"],
  ["\\E i \\in", "\\E balance \\in", "balance is declared twice"],
  ["(Admitted \\union Extra) \\ done", "Admitted \\union Extra \\ done", "expected parentheses"],
  ["  /\\ balance[2] >= 0", "  balance[2] >= 0", "expected `==`"],
  ["balance[2] >= 0", "balance[2] >= 0 >= 0", "expected parentheses"],
  ["Sequences, ", "", "Len is used before it is declared"],
  ["====\n", "", "no end"],
  ["|->", "->", "expected `|->`"],
] as const)(
  "the TLA+ syntax checker rejects a module with %s replaced by %s",
  ([from, to, message]) => {
    const module = exportTlaModule(decideFiles(evenBalanceLedger), "Admission");
    expect(module).toContain(from);
    expect(() => assertValidTla(module.replace(from, () => to))).toThrow(message);
  },
);

const oversizedBatch = JSON.stringify(
  Array.from({ length: 21 }, (_, index) => ({
    id: `t${index}`,
    operation: "transfer",
    input: { source: "A", target: "B", amount: 1 },
  })),
);

test.for([
  [
    "too many operations",
    withFile(boundsOnlyLedger, batchFileName, oversizedBatch),
    "21 operations are too many",
  ],
  [
    "model drift",
    replaceInFile(boundsOnlyLedger, "ledger_handlers.bosatsu", ".add(amount))", ")"),
    "drift from the specification",
  ],
  [
    "an inconclusive operation",
    replaceInFile(boundsOnlyLedger, batchFileName, '"source": "B"', '"source": "Z"'),
    "t3 is inconclusive",
  ],
  [
    "large numbers",
    replaceInFile(boundsOnlyLedger, "ledger.bosatsu", '"A": 200', '"A": 3000000000'),
    "32-bit integers",
  ],
] as const)("the TLA+ export rejects a batch with %s", ([, files, message]) => {
  expect(() => exportTlaModule(decideFiles(files), "Admission")).toThrow(message);
  expect(() => exportTlaModule(decideFiles(files), "Admission")).toThrow(InputError);
});
