import { expect, test } from "vitest";
import { verifyCertificate } from "../../certificate/certificate.ts";
import { admit } from "../../index.ts";
import { getBosatsuSources, miniLedger } from "../cases/demo.testing.ts";

const sources = getBosatsuSources(miniLedger);

const admitBatchText = (text: string) => admit({ sources, batch: { path: "batch", text } });

/** The same two transfers, of 30 and 1200, in the formats that users export. */
const formats: readonly (readonly [string, string])[] = [
  ["CSV", "id,operation,source,target,amount\na,transfer,A,D,30\nb,transfer,A,B,1200\n"],
  [
    "CSV without an operation column, for a spec with one operation",
    "id,source,target,amount\na,A,D,30\nb,A,B,1200",
  ],
  [
    "CSV with mixed-case headers, CRLF and a byte order mark",
    "\ufeffID,Source,TARGET,Amount\r\na,A,D,30.0\r\nb,A,B,1.2e3\r\n",
  ],
  [
    "CSV with semicolons, decimal commas and empty rows",
    "id;source;target;amount\n;;;\na;A;D;30,0\nb;A;B;1.200,00\n\n",
  ],
  [
    "tab-separated values below a title line",
    'Transfers of May\n\nid\tsource\ttarget\tamount\na\tA\tD\t30\nb\tA\tB\t"1,200"\n',
  ],
  [
    "JSON Lines",
    '{"id":"a","operation":"transfer","input":{"source":"A","target":"D","amount":30.0}}\r\n\n{"id":"b","operation":"transfer","input":{"source":"A","target":"B","amount":12e2}}\n',
  ],
];

test.each(formats)("reads a batch from %s", async (_, text) => {
  const result = await admitBatchText(text);
  if (!result.ok) throw new Error(result.printed);
  const { operations } = JSON.parse(result.document);
  expect(operations).toMatchObject([
    { id: "a", input: { source: "A", target: "D", amount: "30" }, verdict: "admitted" },
    { id: "b", input: { source: "A", target: "B", amount: "1200" }, verdict: "deferred" },
  ]);
});

test.each([
  [
    "date,note\n2026-05-01,rent\n",
    "batch: row 1: the file looks like CSV, but no header row matches the fields",
  ],
  ["source,target,amount\nA,B,3x\n", 'batch: row 2: column "amount": "3x" is not an integer.'],
  ["source,target,amount\nA,B,\n", "batch: row 2: amount: the field amount of Transfer is missing"],
  ["source,target,amount,colour\nA,B,1,red\n", 'batch: row 1: no operation has a field "colour".'],
  [
    "id,source,target,amount\na,A,B,1\na,A,B,2\n",
    'batch: row 3: the id "a" is already used in row 2.',
  ],
  ['source,target,amount\nA,"B,1\n', "batch: row 2: unclosed quote"],
  [
    '{"id":"a","operation":"transfer","input":{}}\n{"id":"a"',
    "batch:2:10: expected `,` or `}`, found end of input.",
  ],
  ['{"id":"a","operation":"transfer","input":{}}\n', "batch:1: at /input/source: "],
  ['{"operations": []}', "expected an array of operations, found an object"],
  ["", "expected a value, found end of input"],
])("rejects the malformed batch %j and reports the location", async (text, message) => {
  const result = await admitBatchText(text);
  expect(result.ok ? "" : result.printed).toContain(message);
});

test("an operation that fails an input rule (amount above 0) is rejected and is not queued for the next batch", async () => {
  const result = await admit({
    sources,
    batch: { path: "batch", text: "id,source,target,amount\na,A,C,-40\nb,A,C,0\nc,A,C,500\n" },
    carried: { path: "queue", text: '{"schema": "yichus.deferred/1", "operations": []}' },
  });
  if (!result.ok) throw new Error(result.printed);
  expect(result).toMatchObject({ isClean: true, admitted: [] });
  expect(result.decisions[0]?.reasons).toEqual([
    'a is refused regardless of balances: it fails the requirement "an amount above 0".',
  ]);
  expect(JSON.parse(result.waiting ?? "").operations).toMatchObject([{ id: "c" }]);
  expect(verifyCertificate(result.document)).toMatchObject({ ok: true });
  const unguardedSources = sources.map(({ path, text }) => ({
    path,
    text: path === "ledger_handlers.bosatsu" ? text.replace("now.permits(request)", "True") : text,
  }));
  const drifted = await admit({
    sources: unguardedSources,
    lints: "warn",
    batch: createTransferBatch(-40),
  });
  if (!drifted.ok) throw new Error(drifted.printed);
  expect(JSON.parse(drifted.document).replay.drift).toMatchObject({
    order: "refused",
    id: "a",
    key: "A",
    expected: "200",
    got: "240",
  });
  expect(verifyCertificate(drifted.document)).toMatchObject({ ok: true });
});

function createTransferBatch(amount: number) {
  return [{ id: "a", operation: "transfer", input: { source: "A", target: "C", amount } }];
}
