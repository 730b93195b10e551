import { createHash } from "node:crypto";
import type { CommandContext } from "@receipts/command-line/context.ts";
import { expect, test } from "vitest";
import { tables } from "../admission/tables.ts";
import { admitBatch } from "./admit.ts";

const rules = JSON.stringify({
  operations: { transfer: { takes: ["source"], adds: ["target"], amount: "amount" } },
  limits: { "non-negative": { atLeast: 0 } },
});
const batch = "id,source,target,amount\nt1,田中,bo,5\n";
const state = "key,balance\nbo,0\n田中,8\n";
const nextState = "key,balance\nbo,5\n田中,3\n";

const toShiftJis = (text: string) => Buffer.from(text.replace("田中", "\x93c\x92\x86"), "latin1");
const toUtf16 = (text: string) => Buffer.from(`\ufeff${text}`, "utf16le");

async function admit(files: Readonly<Record<string, string | Buffer>>, encoding?: string) {
  const all = { "rules.json": rules, "batch.csv": batch, "state.csv": state, ...files };
  const written = new Map<string | undefined, string>();
  let stderr = "";
  const context = {
    files: {
      kind: () => "file",
      readBytes: (path: keyof typeof all) => ({ ok: true, value: Buffer.from(all[path]) }),
    },
    out: () => {},
    progress: () => {},
    error: (text: string) => (stderr += text),
    write: (outputs: readonly { path: string; text: Iterable<string> }[]) => {
      for (const { path, text } of outputs) written.set(path, [...text].join(""));
    },
  } as unknown as CommandContext;
  const status = await admitBatch(
    {
      ...{ paths: ["rules.json"], batch: "batch.csv", state: "state.csv", encoding },
      ...{ result: "result.json", nextState: "next.csv", carry: undefined },
      ...{ searchBound: 16, mode: "greedy", replay: "all", format: "json" },
      ...{ explain: false, warn: false, tables: async () => ({ tables }) },
    },
    context,
  );
  return { status, stderr, written };
}

test("admit reads UTF-16 rules and tables, and records the digests of their bytes", async () => {
  const files = {
    "rules.json": toUtf16(rules),
    "batch.csv": toUtf16(batch),
    "state.csv": Buffer.from(`\ufeff${state}`),
  };
  const { written } = await admit(files);
  expect(written.get("next.csv")).toBe(nextState);
  for (const bytes of Object.values(files))
    expect(written.get("result.json")).toContain(createHash("sha256").update(bytes).digest("hex"));
});

test("admit --encoding writes a next state that the same flag reads correctly", async () => {
  const files = {
    "batch.csv": toShiftJis(batch),
    "state.csv": toShiftJis(state.replace("8", "13")),
  };
  const first = await admit(files, "shift_jis");
  const second = await admit(
    { ...files, "state.csv": `${first.written.get("next.csv")}` },
    "shift_jis",
  );
  expect(second.written.get("next.csv")).toBe(`\ufeff${nextState.replace("5", "10")}`);
});

test.for([
  ["Shift_JIS that is not named", undefined, /batch\.csv: .* line 2 is not UTF-8.*--encoding/],
  ["a state in UTF-8 beside a batch in Shift_JIS", "shift_jis", /state\.csv: .* looks like UTF-8/],
  [
    "a state in UTF-8 that Windows-1252 could read",
    "windows-1252",
    /state\.csv: .* looks like UTF-8/,
  ],
] as const)("admit refuses %s", async ([, encoding, message]) => {
  const { status, stderr, written } = await admit({ "batch.csv": toShiftJis(batch) }, encoding);
  expect(stderr).toMatch(message);
  expect([status, written.size]).toEqual([2, 0]);
});
