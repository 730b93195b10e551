import {
  admitFiles,
  admitWithText,
  batchFileName,
  carriedFileName,
  type DemoFiles,
  domainFileName,
  handlersFileName,
  miniLedger,
  parityLedger,
  replaceInFile,
  specFileName,
  stateFileName,
  withFile,
  withoutPositiveAmountRule,
} from "../admission/cases/demo.testing.ts";
import { convertRules } from "../admission/rules/convert-rules.ts";

/**
 * Fixtures: results of all kinds from the real `admit`. Certificate verification must accept them and reject tampered
 * copies.
 */

const boundsOnlyLedger = withoutPositiveAmountRule(miniLedger);
const evenBalanceLedger = withoutPositiveAmountRule(parityLedger);

/** An edit: the file, the text to find, and its replacement. */
type Edit = readonly [file: string, from: string, to: string];

function withEdits(files: DemoFiles, ...edits: readonly Edit[]): DemoFiles {
  return edits.reduce((before, [file, from, to]) => replaceInFile(before, file, from, to), files);
}

/** Parses transfers. `A>B:30` is a transfer of 30 from A to B. Ids follow the position, starting at `t1`. */
function parseTransfers(text: string, firstId = 1, operation = "transfer") {
  return text.split(" ").flatMap((each, index) => {
    const [, source = "", target = "", amount = ""] = /^(.)>(.):(-?\d+)$/.exec(each) ?? [];
    const input = { source, target, amount };
    return each === "" ? [] : [{ id: `t${firstId + index}`, operation, input }];
  });
}

function withBatch(files: DemoFiles, text: string): DemoFiles {
  return withFile(files, batchFileName, JSON.stringify(parseTransfers(text)));
}

const specImports = "AtLeast, AtMost, AllKeys, Key,";
const boundsListStart = "bounds: [\n";
const evenPropertySource = 'KeyProperty("d-stays-even", ["D"], is_even)';
const writeExpression = "accounts.write(now)";
const guardExpression = "now.permits(request)";
const addGuard = (condition: string): Edit => [
  handlersFileName,
  guardExpression,
  `${guardExpression}.and(${condition})`,
];
const atLeast60 = "cmp_Int(balance_of(now, source).sub(amount), 60) matches GT | EQ";
const atMost75 = "cmp_Int(balance_of(now, target).add(amount), 75) matches LT | EQ";
const declaredEffects = "[Dec(source_of, amount_of), Inc(target_of, amount_of)]";

/** Adds a bound on the sum of A and B. */
const withSumBound = (limit: number): DemoFiles =>
  withEdits(
    boundsOnlyLedger,
    [specFileName, specImports, `${specImports} SumOf,`],
    [
      specFileName,
      boundsListStart,
      `${boundsListStart}    AtLeast("a-and-b", SumOf(["A", "B"]), _ -> ${limit}),\n`,
    ],
  );

/** Has two properties on different keys. One must hold after every step, and the other only at the end. */
const twoProperties = withEdits(
  evenBalanceLedger,
  [specFileName, "KeyProperty\n", "KeyProperty, CommitProperty\n"],
  [
    specFileName,
    evenPropertySource,
    `${evenPropertySource}, CommitProperty("b-ends-even", ["B", "C"], is_even)`,
  ],
);

/** Forbids one balance of D, so an operation that is safe alone may be unsafe after another. */
const forbiddenBalance = withEdits(evenBalanceLedger, [
  specFileName,
  ".mod_Int(2).eq_Int(0)",
  ".cmp_Int(160) matches LT | GT",
]);

/** Credits twice the debited amount, in both the handler and the specification. */
const doubleCredit = withEdits(
  boundsOnlyLedger,
  [handlersFileName, "target).add(amount)", "target).add(amount).add(amount)"],
  [specFileName, "Inc(target_of, amount_of)", "Inc(target_of, twice_of)"],
  [
    specFileName,
    "spec: Spec",
    "def twice_of(Transfer(_, _, amount)): amount.add(amount)\n\nspec: Spec",
  ],
);

/** Adds a second handler, `look`, that reads the state and then runs `action`. */
const withHandler = (action: string): DemoFiles =>
  withEdits(
    boundsOnlyLedger,
    [handlersFileName, "export (accounts, transfer)", "export (accounts, transfer, look)"],
    [
      handlersFileName,
      "# Moves the amount",
      `def look(_: Transfer) -> IO[Bool]:\n  now <- accounts.read().bind()\n  ${action}\n\n# Moves the amount`,
    ],
  );

const withUndeclaredWriter = withHandler("_ <- accounts.write(now).bind()\n  pure(True)");
const withNonWritingHandler = withEdits(withHandler('pure(now.get_key("A") matches Some(_))'), [
  specFileName,
  `Operation("transfer", ${declaredEffects}),`,
  `Operation("transfer", ${declaredEffects}), Operation("look", ${declaredEffects}),`,
]);

const violatedInitially = withEdits(boundsOnlyLedger, [
  domainFileName,
  '"C": 40, "D": 150',
  '"C": -40, "D": 250',
]);

/** Programs whose handlers match their specifications, each with different bounds and properties. */
export const ledgerVariants: Readonly<Record<string, DemoFiles>> = {
  escrow: boundsOnlyLedger,
  parity: evenBalanceLedger,
  doubled: doubleCredit,
  broken: violatedInitially,
  "forbidden balance": forbiddenBalance,
  "two properties": twoProperties,
  summed: withSumBound(220),
};

/** Adds a queue of deferred transfers with these ages, and a batch of new transfers. */
function withCarried(
  files: DemoFiles,
  ages: readonly number[],
  queuedTransfers: string,
  newTransfers: string,
): DemoFiles {
  const operations = parseTransfers(queuedTransfers).map((each, index) => ({
    ...each,
    age: ages[index],
  }));
  return withFile(
    withFile(files, batchFileName, JSON.stringify(parseTransfers(newTransfers, ages.length + 1))),
    carriedFileName,
    JSON.stringify({ schema: "yichus.deferred/1", operations }),
  );
}

const withSecondHandlerBatch = (files: DemoFiles, text: string, lookTransfers: string): DemoFiles =>
  withFile(
    files,
    batchFileName,
    JSON.stringify([...parseTransfers(text), ...parseTransfers(lookTransfers, 9, "look")]),
  );

const withState = (files: DemoFiles): DemoFiles =>
  withFile(files, stateFileName, "key,balance\nA,200\nB,60\nC,40\nX,7\nb,1\nz,0\n");

/** Credits a key that no operation declares. */
const creditsUndeclaredKey = withEdits(boundsOnlyLedger, [
  handlersFileName,
  writeExpression,
  writeExpression.replace("now", 'now.add_key("X", 1)'),
]);

type Options = Parameters<typeof admitFiles>[2];

/** The files and admission options of each fixture, by name. */
const fixtures: Readonly<Record<string, readonly [DemoFiles, Options?]>> = {
  "deferrals by bounds": [withBatch(boundsOnlyLedger, "A>D:30 D>B:5 A>C:180 B>D:25 B>B:7")],
  "maximum mode": [
    withBatch(boundsOnlyLedger, "A>B:150 A>C:60 A>D:50 A>B:40"),
    { mode: "maximum" },
  ],
  "a sum bound": [withBatch(withSumBound(220), "A>B:30 A>C:30 B>D:20 C>A:10")],
  "effects of two sizes": [withBatch(doubleCredit, "A>B:30 B>D:30 A>C:10 C>C:5 A>D:20")],
  "many holders": [withBatch(boundsOnlyLedger, "A>B:10 A>C:50 A>B:20 A>D:30 A>C:30 A>B:90 A>B:81")],
  carried: [withCarried(boundsOnlyLedger, [1, 2], "A>B:250 A>C:300", "A>D:50 A>B:160")],
  "an empty queue": [withCarried(boundsOnlyLedger, [], "", "A>D:50")],
  "witness-only replay": [withBatch(boundsOnlyLedger, "A>D:30 D>B:15"), { replay: "witness" }],
  "an empty batch": [withBatch(boundsOnlyLedger, "")],
  "all admitted": [withBatch(boundsOnlyLedger, "A>B:30 B>C:10 D>C:0")],
  "none admitted": [withBatch(boundsOnlyLedger, "A>B:300 B>C:110")],
  "all inconclusive": [withBatch(boundsOnlyLedger, "A>X:1 Y>Z:2")],
  "one inconclusive operation": [withBatch(boundsOnlyLedger, "A>X:1")],
  "unknown key and broken bound": [withBatch(violatedInitially, "A>Z:1 C>D:5 A>B:10 C>C:1")],
  "moves towards broken bounds": [
    withBatch(violatedInitially, "A>C:50 D>B:55 A>C:10 C>A:1 B>C:70"),
  ],
  "broken sum": [withBatch(withSumBound(300), "A>D:1 C>D:5")],
  "broken property": [
    withBatch(
      withEdits(evenBalanceLedger, [domainFileName, '"D": 150', '"D": -151']),
      "A>D:1 D>C:5 A>B:10",
    ),
  ],
  "unclassified write": [withSecondHandlerBatch(withUndeclaredWriter, "A>B:1", "A>B:1")],
  "no implementing write": [withSecondHandlerBatch(withNonWritingHandler, "A>B:1", "A>B:1")],
  "deferrals by a property": [withBatch(evenBalanceLedger, "A>D:3 D>B:5 A>D:7 B>C:10 D>C:151")],
  "a property in maximum mode": [
    withBatch(evenBalanceLedger, "A>D:3 A>D:5 A>D:2 B>C:10"),
    { mode: "maximum" },
  ],
  "two components": [withBatch(twoProperties, "A>D:2 A>B:3 D>A:1 B>A:4 C>A:10")],
  "two components, all admitted": [withBatch(twoProperties, "A>D:2 A>B:2")],
  "a conflict between two operations": [withBatch(forbiddenBalance, "A>D:4 A>D:6")],
  "a reordered witness": [withBatch(forbiddenBalance, "A>D:10 D>B:2 A>D:4")],
  "one component too large": [withBatch(twoProperties, "A>B:2 A>D:2 D>A:2"), { searchBound: 1 }],
  "an exhausted search bound": [
    withBatch(evenBalanceLedger, "A>D:2 B>C:20 D>A:2 B>A:50"),
    { searchBound: 1 },
  ],
  "drift at the start": [
    withBatch(
      withEdits(boundsOnlyLedger, [
        specFileName,
        "initial: opening",
        'initial: opening.add_key("A", 201)',
      ]),
      "A>B:1",
    ),
  ],
  "drift in an empty batch": [
    withBatch(
      withEdits(boundsOnlyLedger, [
        specFileName,
        "initial: opening",
        'initial: opening.add_key("A", 201)',
      ]),
      "",
    ),
  ],
  "drift in the witness": [
    withBatch(
      withEdits(evenBalanceLedger, [handlersFileName, ".add(amount))", ")"]),
      "B>B:4 A>D:2 A>B:3 D>C:1",
    ),
  ],
  "drift in reverse": [
    withBatch(withEdits(boundsOnlyLedger, addGuard(atLeast60)), "A>B:10 B>C:10"),
  ],
  "drift with debits first": [
    withBatch(withEdits(boundsOnlyLedger, addGuard(atLeast60)), "A>B:10 B>C:10 A>B:10"),
  ],
  "drift of a subset": [
    withBatch(withEdits(boundsOnlyLedger, addGuard(atMost75)), "A>B:10 B>C:10 A>B:10"),
  ],
  "drift to an unknown key": [withBatch(creditsUndeclaredKey, "A>B:1")],
  // These results need version 2 of the schema.
  "rejections by a rule": [withBatch(miniLedger, "A>B:30 A>C:-5 A>Z:0 A>C:180")],
  "a supplied state": [withBatch(withState(boundsOnlyLedger), "A>B:30 A>Z:1 B>C:100")],
  "drift to a key that is not listed": [withBatch(withState(creditsUndeclaredKey), "A>B:1")],
  "drift of a given state": [
    withBatch(withState(withEdits(boundsOnlyLedger, addGuard(atLeast60))), "A>B:10 B>C:10"),
  ],
};

const jsonRulesFixtureName = "no handlers";

export const fixtureNames: readonly string[] = [...Object.keys(fixtures), jsonRulesFixtureName];

const resultCache = new Map<string, Promise<string>>();

/** Returns the cached result text of the named fixture. Throws if the sources or the batch are rejected. */
export function getFixtureResult(name: string): Promise<string> {
  const [files = new Map(), options] = fixtures[name] ?? [];
  const result =
    resultCache.get(name) ??
    (name === jsonRulesFixtureName ? computeDeclaredResult() : computeResult(files, options));
  resultCache.set(name, result);
  return result;
}

/** Returns the result text for transfers that only bounds constrain. */
export function getTransfersResult(text: string, options?: Options): Promise<string> {
  return computeResult(withBatch(boundsOnlyLedger, text), options);
}

/** Returns a batch in the notation of `parseTransfers`: `count` transfers of 1 from A to B, followed by `last`. */
export function repeatUnitTransfersBefore(count: number, last: string): string {
  return [...Array.from({ length: count }, () => "A>B:1"), last].join(" ");
}

async function computeResult(files: DemoFiles, options: Options = {}): Promise<string> {
  const { result, problems } = await admitFiles(files, "warn", options);
  if (result === undefined) throw new Error(problems);
  return result;
}

/** Returns the text of a result whose rules are declared as data. */
async function computeDeclaredResult(): Promise<string> {
  const rules = {
    operations: { transfer: { takes: ["source"], adds: ["target"], amount: "amount" } },
    limits: { floor: { atLeast: 0 } },
  };
  const converted = await convertRules({ path: "rules.json", text: JSON.stringify(rules) });
  if (!converted.ok) throw new Error(converted.error);
  const source = converted.value;
  const { result, problems } = await admitWithText({
    sources: [source],
    isDeclared: true,
    batch: { path: batchFileName, text: JSON.stringify(parseTransfers("A>B:150 A>B:60")) },
    state: { path: stateFileName, text: "key,balance\nA,200\nB,60\n" },
    tables: () => import("../admission/tables.ts"),
    options: { lints: "error", searchBound: 8 },
  });
  if (result === undefined) throw new Error(problems);
  return result;
}
