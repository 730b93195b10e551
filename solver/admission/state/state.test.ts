import { expect, test } from "vitest";
import { certify } from "../../certificate/certificate.ts";
import { type Admission, admit, type Refused, type Source } from "../../index.ts";
import { miniLedger, sourcesOf } from "../cases/demo.testing.ts";

const ledger = sourcesOf(miniLedger);

const transfer = (id: string, source: string, target: string, amount: number | string) => ({
  id,
  operation: "transfer",
  input: { source, target, amount },
});

function printedBy(answer: Admission | Refused): string {
  return answer.ok ? "" : answer.printed;
}

async function admitted(asked: Parameters<typeof admit>[0]): Promise<Admission> {
  const answer = await admit(asked);
  if (!answer.ok) throw new Error(answer.printed);
  expect(certify(answer.document)).toMatchObject({ ok: true });
  return answer;
}

test("two batches in a row spend no money twice, and a stale state is refused by name", async () => {
  let state: Source = { path: "monday.csv", text: "account,balance\nA,200\nB,60\n" };
  const first = await admitted({
    sources: ledger,
    batch: [transfer("a", "A", "B", 150)],
    carried: { path: "queue.json", text: '{"schema": "yichus.deferred/1", "operations": []}' },
    state,
    nextState: "tuesday.csv",
  });
  expect(first.nextState).toBe("account,balance\nA,50\nB,210\n");
  const carried = { path: "queue.json", text: first.waiting ?? "" };
  const again = { sources: ledger, batch: [transfer("b", "A", "B", 150)], carried };
  expect(printedBy(await admit({ ...again, state }))).toContain(
    "monday.csv is stale: queue.json records these balances as the state before the previous write",
  );
  expect(printedBy(await admit(again))).toContain("requires a state, but --state is missing");
  state = { path: "tuesday.csv", text: first.nextState ?? "" };
  const second = await admitted({ ...again, state, nextState: "wednesday.json" });
  expect(second.decisions).toMatchObject([{ id: "b", verdict: "deferred" }]);
  expect(second.nextState).toBe('{\n  "A": "50",\n  "B": "210"\n}\n');
  expect(JSON.parse(second.document)).toMatchObject({
    schema: "yichus.admission/2",
    state: { path: "tuesday.csv", keys: 2 },
  });
});

test("without a file for the next state, the balances from before the write are stale", async () => {
  const batch = [transfer("a", "A", "B", 1)];
  const state = { path: "s.csv", text: "key,balance\nA,5\nB,0\n" };
  const empty = { path: "q.json", text: '{"schema": "yichus.deferred/1", "operations": []}' };
  const { waiting = "" } = await admitted({ sources: ledger, batch, state, carried: empty });
  const carried = { path: "q.json", text: waiting };
  expect(printedBy(await admit({ sources: ledger, batch, state, carried }))).toContain(
    "s.csv is stale: q.json records these balances as the state before the previous write.",
  );
  const after = { path: "s.csv", text: "key,balance\nA,4\nB,1\n" };
  await admitted({ sources: ledger, batch: [transfer("b", "A", "B", 1)], state: after, carried });
});

/** Files that say the same: A has 1200, and B 60. */
const forms: readonly (readonly [string, string])[] = [
  ["CSV", "account,balance\nA,1200\nB,60\n"],
  ["CSV with a byte order mark and CR LF", "\ufeffaccount,balance\r\nA,1200\r\nB,60\r\n"],
  ["semicolons, decimals and empty rows", "account;balance\nA;1200,00\n;\n\nB;60,0\n"],
  ["a title with a comma above semicolons", "Balances, all\naccount;balance\nA;1200\nB;60\n"],
  ["tabs", "account\tbalance\nA\t1200\nB\t60"],
  ["a title and quotes", 'Balances of today\n\n"account","balance"\n"A","1,200"\n"B","60"\n'],
  ["the balance first, in another letter case", "Balance, Account\n1.2e3, A\n60, B\n"],
  ["an object", '{"A": 1200, "B": "60"}'],
  ["rows of a database", '[{"account": "A", "balance": 1200.0}, {"account": "B", "balance": 6e1}]'],
];

test.each(forms)("%s", async (_, text) => {
  const { nextState } = await admitted({
    sources: ledger,
    batch: [transfer("a", "A", "B", "60")],
    state: { path: "state", text },
    nextState: "next",
  });
  const plain = nextState?.replaceAll(/[\s"{}[\],;:]+/g, " ").replaceAll(/account|balance/gi, "");
  expect(
    plain
      ?.split(" ")
      .filter((word) => word !== "")
      .sort(),
  ).toEqual(["1140", "120", "A", "B"]);
  const again = { path: "state", text: nextState ?? "" };
  const next = await admitted({ sources: ledger, batch: [], state: again, nextState: "next" });
  expect(next.nextState).toBe(nextState);
});

test.each([
  ["", "state: the file is empty."],
  ["A,200\nB,60\n", "state: row 1: the header row is missing."],
  ["account,balance\nA,5\nA,6\n", 'state: row 3: the key "A" appears twice.'],
  [
    "account,balance\nA,5.5\n",
    'state: row 2: column "balance": "5.5" is not an integer; for decimal amounts, pass --scale 1.',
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
  ['{"A": 1.5}', "state: at /A: expected an integer"],
  ['{"A": 1', "state:1:8: expected"],
  ["[1]", "state: at /0: "],
])("%j is refused with its place", async (text, sentence) => {
  const answer = await admit({ sources: ledger, batch: [], state: { path: "state", text } });
  expect(printedBy(answer)).toContain(sentence);
});

test("a key that the state lacks is named with those near it, or may be new where that is declared", async () => {
  const state = { path: "state.csv", text: "key,balance\nanna,200\nbert,60\n" };
  const batch = [transfer("a", "ana", "bert", 1), transfer("b", "anna", "Cleo", 5)];
  const strict = await admitted({ sources: ledger, batch, state });
  expect(strict.decisions.flatMap(({ reasons }) => reasons)).toEqual([
    "a is inconclusive: there is no key ana; the state has anna.",
    "b is inconclusive: there is no key Cleo.",
  ]);
  const open = ledger.map(({ path, text }) => ({
    path,
    text: text
      .replace("import Spec,", "import Default, Spec,")
      .replace("export spec\n", "export (spec, newcomers)\n")
      .replace("def source_of", "newcomers = Default(_ -> Some(0))\n\ndef source_of"),
  }));
  const { decisions, nextState } = await admitted({
    sources: open,
    batch,
    state,
    nextState: "next.csv",
  });
  expect(decisions.map(({ verdict }) => verdict)).toEqual(["deferred", "admitted"]);
  expect(nextState).toBe("key,balance\nCleo,5\nanna,195\nbert,60\n");
});
