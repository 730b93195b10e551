import { expect, test } from "vitest";
import { verifyCertificate } from "../../certificate/certificate.ts";
import { type Admission, admit, type FailureResult, type Source } from "../../index.ts";
import {
  getBosatsuSources,
  handlersFileName,
  miniLedger,
  replaceInFile,
} from "../cases/demo.testing.ts";

const ledger = getBosatsuSources(miniLedger);

const transfer = (id: string, source: string, target: string, amount: number | string) => ({
  id,
  operation: "transfer",
  input: { source, target, amount },
});

function getErrorOutput(result: Admission | FailureResult): string {
  return result.ok ? "" : result.printed;
}

async function admitAndVerify(request: Parameters<typeof admit>[0]): Promise<Admission> {
  const result = await admit(request);
  if (!result.ok) throw new Error(result.printed);
  expect(verifyCertificate(result.document)).toMatchObject({ ok: true });
  return result;
}

test("consecutive batches cannot spend a balance twice, and a stale state file is rejected by name", async () => {
  let state: Source = { path: "monday.csv", text: "account,balance\nA,200\nB,60\n" };
  const first = await admitAndVerify({
    sources: ledger,
    batch: [transfer("a", "A", "B", 150)],
    carried: { path: "queue.json", text: '{"schema": "yichus.deferred/1", "operations": []}' },
    state,
    nextState: "tuesday.csv",
  });
  expect(first.nextState).toBe("account,balance\nA,50\nB,210\n");
  const carried = { path: "queue.json", text: first.waiting ?? "" };
  const secondRequest = { sources: ledger, batch: [transfer("b", "A", "B", 150)], carried };
  expect(getErrorOutput(await admit({ ...secondRequest, state }))).toContain(
    "monday.csv is stale: queue.json records these balances as the state before the previous write",
  );
  expect(getErrorOutput(await admit(secondRequest))).toContain(
    "requires a state, but --state is missing",
  );
  state = { path: "tuesday.csv", text: first.nextState ?? "" };
  const second = await admitAndVerify({ ...secondRequest, state, nextState: "wednesday.json" });
  expect(second.decisions).toMatchObject([{ id: "b", verdict: "deferred" }]);
  expect(second.nextState).toBe('{\n  "A": "50",\n  "B": "210"\n}\n');
  expect(JSON.parse(second.document)).toMatchObject({
    schema: "yichus.admission/2",
    state: { path: "tuesday.csv", keys: 2 },
  });
});

test("the state from before a batch was applied is rejected as stale, even if no next state was saved", async () => {
  const batch = [transfer("a", "A", "B", 1)];
  const state = { path: "s.csv", text: "key,balance\nA,5\nB,0\n" };
  const empty = { path: "q.json", text: '{"schema": "yichus.deferred/1", "operations": []}' };
  const { waiting: queueText = "" } = await admitAndVerify({
    sources: ledger,
    batch,
    state,
    carried: empty,
  });
  const carried = { path: "q.json", text: queueText };
  expect(getErrorOutput(await admit({ sources: ledger, batch, state, carried }))).toContain(
    "s.csv is stale: q.json records these balances as the state before the previous write.",
  );
  const after = { path: "s.csv", text: "key,balance\nA,4\nB,1\n" };
  await admitAndVerify({
    sources: ledger,
    batch: [transfer("b", "A", "B", 1)],
    state: after,
    carried,
  });
});

/** Files with the same balances: A has 1200 and B has 60. */
const formats: readonly (readonly [string, string])[] = [
  ["CSV", "account,balance\nA,1200\nB,60\n"],
  ["CSV with a byte order mark and CR LF", "\ufeffaccount,balance\r\nA,1200\r\nB,60\r\n"],
  [
    "CSV with semicolons, decimal commas and empty rows",
    "account;balance\nA;1200,00\n;\n\nB;60,0\n",
  ],
  [
    "semicolon-separated values below a title that contains a comma",
    "Balances, all\naccount;balance\nA;1200\nB;60\n",
  ],
  ["tab-separated values", "account\tbalance\nA\t1200\nB\t60"],
  ["quoted CSV below a title", 'Balances of today\n\n"account","balance"\n"A","1,200"\n"B","60"\n'],
  [
    "CSV with the balance column first and capitalized headers",
    "Balance, Account\n1.2e3, A\n60, B\n",
  ],
  ["a JSON object", '{"A": 1200, "B": "60"}'],
  [
    "a JSON array of database rows",
    '[{"account": "A", "balance": 1200.0}, {"account": "B", "balance": 6e1}]',
  ],
];

test.each(formats)("reads and round-trips a state from %s", async (_, text) => {
  const { nextState } = await admitAndVerify({
    sources: ledger,
    batch: [transfer("a", "A", "B", "60")],
    state: { path: "state", text },
    nextState: "next",
  });
  const stripped = nextState
    ?.replaceAll(/[\s"{}[\],;:]+/g, " ")
    .replaceAll(/account|balance/gi, "");
  expect(
    stripped
      ?.split(" ")
      .filter((word) => word !== "")
      .sort(),
  ).toEqual(["1140", "120", "A", "B"]);
  const savedState = { path: "state", text: nextState ?? "" };
  const next = await admitAndVerify({
    sources: ledger,
    batch: [],
    state: savedState,
    nextState: "next",
  });
  expect(next.nextState).toBe(nextState);
});

test.each([
  ["Account;Balance, EUR\nA;12,00\nB;7,00\n", "A;11\nB;8\n"],
  ["Account;Balance, EUR\nA;1 200,00\nB;7,00\n", "A;1199\nB;8\n"],
  ["Account;Balance\nDoe, Ann;1\nA;12,00\nB;7,00\n", "Doe, Ann;1\n"],
])("the commas in the state %j do not separate its cells", async (text, saved) => {
  const { nextState } = await admitAndVerify({
    sources: ledger,
    batch: [transfer("a", "A", "B", 1)],
    state: { path: "state", text },
    nextState: "next",
  });
  expect(nextState).toContain(saved);
});

const ambiguous = "Account;Balance,EUR\nA; 12,00\n";

// biome-ignore format: one case per line
test.for([
  ["s.csv", ambiguous, {}, { "A; 12": "0" }, true],
  ["s.csv", "Account;Balance, EUR\nA;12,00\n", {}, { A: "12" }, true],
  ["s.csv", ambiguous, { keyColumn: "Account" }, { A: "12" }, false],
  ["s.csv", `sep=;\n${ambiguous}`, {}, { A: "12" }, false],
  ["s.csv", `sep=,\n${ambiguous}`, {}, { "A; 12": "0" }, true],
  ["s.csv", `sep=,\n${ambiguous}`, { keyColumn: "Account" }, { A: "12" }, true],
  ["s.csv", `sep=;\n${ambiguous}`, { balanceColumn: "EUR" }, { "A; 12": "0" }, true],
  ["s.tsv", "Account\tBalance, EUR\nA\t12,00\n", {}, { A: "12" }, false],
  ["s.tsv", "account,balance\nA,12\n", {}, { A: "12" }, false],
] as const)("the state %s with %j and the layout %j is read as %j, with a warning: %s", async ([path, text, layout, balances, warns]) => {
  const { nextState, problems } = await admitAndVerify({ sources: ledger, batch: [], state: { path, text }, nextState: "next.json", layout });
  expect(JSON.parse(nextState ?? "")).toEqual(balances);
  const warnings = problems.map(({ message }) => message).filter((it) => it.includes("separator"));
  expect(warnings).toEqual(warns ? [expect.stringMatching(/semicolons \("Account", .*--key-column/)] : []);
});

test("a .tsv state with a malformed balance is refused, and not split at its commas", async () => {
  const state = { path: "s.tsv", text: "Account\tBalance, EUR\nA\t1x2,50\n" };
  expect(getErrorOutput(await admit({ sources: ledger, batch: [], state }))).toContain('"1x2,50"');
});

test.each([
  ["", "state: the file is empty."],
  ["A,200\nB,60\n", "state: row 1: the header row is missing."],
  ["account,balance\nA,5\nA,6\n", 'state: row 3: the key "A" appears twice.'],
  [
    "account,balance\nA,5.5\n",
    'state: row 2: column "balance": "5.5" is not an integer; for decimal amounts, pass --scale 1 (the option scale).',
  ],
  ["account,free\nA,NaN\nB,60\n", 'state: row 2: column "free": "NaN" is not an integer.'],
  ["account,balance\nA,n/a\nB,60\n", 'state: row 2: column "balance": "n/a" is not an integer.'],
  ["account,balance\nA,\n", 'state: row 2: the column "balance" is empty.'],
  ["account,balance\n,5\n", 'state: row 2: the column "account" is empty.'],
  ['account,balance\nA,"1,000"\n', '"1,000" is ambiguous (1 or 1000); pass --decimal-mark'],
  [
    "account,owner,balance\nA,Ann,5\n",
    'the key could be any of "account", "owner"; choose one with --key-column',
  ],
  ['account,balance\nA,"5\n', "state: row 2: unclosed quote"],
  ['account,balance\nA 27",1\n"B 24,2\nC 32",3\n', "state: row 2: unclosed quote"],
  ["bank;account;balance, EUR\nX;A;12,00\n", 'found "bank", "account", "balance, EUR"'],
  ['{"A": 1.5}', "state: at /A: expected an integer"],
  ['{"A": 1', "state:1:8: expected"],
  ["[1]", "state: at /0: "],
])("rejects the malformed state %j and reports the location", async (text, message) => {
  const result = await admit({ sources: ledger, batch: [], state: { path: "state", text } });
  expect(getErrorOutput(result)).toContain(message);
});

test("an unknown key is reported with similar keys, or created if the program declares a Default", async () => {
  const state = { path: "state.csv", text: "key,balance\nanna,200\nbert,60\n" };
  const batch = [transfer("a", "ana", "bert", 1), transfer("b", "anna", "Cleo", 5)];
  const strict = await admitAndVerify({ sources: ledger, batch, state });
  expect(strict.decisions.flatMap(({ reasons }) => reasons)).toEqual([
    "a is inconclusive: there is no key ana. Did you mean anna?",
    "b is inconclusive: there is no key Cleo.",
  ]);
  const withDefault = ledger.map(({ path, text }) => ({
    path,
    text: text
      .replace("import Spec,", "import Default, Spec,")
      .replace("export spec\n", "export (spec, newcomers)\n")
      .replace("def source_of", "newcomers = Default(_ -> Some(0))\n\ndef source_of"),
  }));
  const { decisions, nextState } = await admitAndVerify({
    sources: withDefault,
    batch,
    state,
    nextState: "next.csv",
  });
  expect(decisions.map(({ verdict }) => verdict)).toEqual(["deferred", "admitted"]);
  expect(nextState).toBe("key,balance\nCleo,5\nanna,195\nbert,60\n");
});

test("drift that is found only in a subset leaves the next state unchanged", async () => {
  // The edited guard fails only when "b" alone has run, and no full order that is replayed starts with "b".
  const guard = 'if now.permits(request).and(not(balance_of(now, "A").eq_Int(180)))';
  const files = replaceInFile(miniLedger, handlersFileName, "if now.permits(request)", guard);
  const state = { path: "monday.csv", text: "account,balance\nA,200\nB,60\n" };
  const { document, nextState } = await admitAndVerify({
    sources: getBosatsuSources(files),
    batch: [transfer("a", "A", "B", 10), transfer("b", "A", "B", 20), transfer("c", "A", "B", 40)],
    state,
    nextState: "tuesday.csv",
  });
  expect(JSON.parse(document).replay.drift).toMatchObject({ order: "subset", after: ["b"] });
  expect(nextState).toBe(state.text);
});
