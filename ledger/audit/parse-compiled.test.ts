import { execFileSync } from "node:child_process";
import { eventSchema } from "@receipts/formats/ledger/events.ts";
import { expect, test } from "vitest";
import * as z from "zod";
import { parseEventPayload } from "../delivery/parse-row.ts";
import {
  ANN,
  deletion,
  exchange,
  expense,
  id,
  settlement,
  writeOff,
} from "../testing/event-fixtures.ts";
import { parseCompiled } from "./parse-compiled.ts";

const options = { event: id("e1"), expense: id("1"), minor: 900n };
const splits = [
  { mode: "exact", amounts: [{ member: ANN, minor: "900" }] },
  { mode: "shares", shares: [{ member: ANN, weight: "2" }], remainder: "in_turns" },
  { mode: "percent", percents: [{ member: ANN, percent: "100" }] },
  { mode: "adjustments", among: [ANN], adjustments: [{ member: ANN, minor: "1" }] },
];
const payloads = [
  ...splits.map((split) => ({ ...z.encode(eventSchema, expense(options)), split })),
  ...[
    expense({ ...options, version: 2 }),
    deletion(id("e1"), id("1"), 1),
    settlement(id("1"), options),
    writeOff(id("1"), options),
    exchange(id("1"), { ...options, into: "USD", rate: "1.1" }),
  ].map((event) => z.encode(eventSchema, event)),
];

const replacements = [
  undefined,
  null,
  0,
  1.5,
  1e7,
  "",
  " a",
  "-0",
  "2026-02-29",
  `${2n ** 63n}`,
  [],
  {},
];

/** Lists the values that differ from this one in a single place, at any depth. */
function listChanges(value: unknown): readonly unknown[] {
  if (typeof value !== "object" || value === null) return [];
  const replace = (key: string, child: unknown) =>
    Array.isArray(value) ? value.with(Number(key), child) : { ...value, [key]: child };
  const changed = Object.entries(value).flatMap(([key, child]) =>
    [...replacements, ...listChanges(child)].map((other) => replace(key, other)),
  );
  return [...changed, ...["extra", "__proto__"].map((key) => ({ ...value, [key]: 1 }))];
}

test("the compiled schema agrees with the relay's on valid events and on each damaged field", () => {
  for (const payload of payloads) {
    expect(parseCompiled(JSON.stringify(payload))).toEqual(eventSchema.parse(payload));
    for (const text of listChanges(payload).map((changed) => JSON.stringify(changed))) {
      expect(parseCompiled(text), text).toEqual(parseEventPayload(text));
    }
  }
});

test.for([
  { jitless: true, generatesCode: false },
  { jitless: false, generatesCode: true },
])(
  "parsing generates code only where the content security policy allows it: %j",
  ({ jitless, generatesCode }) => {
    // Zod hides a refusal, but a browser would report it, so this records the attempt. It needs a new process, because
    // `jitless` must be set before the first schema is created.
    const script = `
    (await import("zod")).config({ jitless: ${jitless} });
    let generatesCode = false;
    const refuse = () => { generatesCode = true; throw new EvalError(); };
    globalThis.Function = new Proxy(Function, { apply: refuse, construct: refuse });
    const { parseCompiled } = await import("./parse-compiled.ts");
    console.log(JSON.stringify({ id: parseCompiled(process.argv[1]).id, generatesCode }));`;
    const args = ["--input-type=module", "--eval", script, JSON.stringify(payloads[0])];
    const output = execFileSync(process.execPath, args, {
      cwd: import.meta.dirname,
      encoding: "utf8",
    });
    expect(JSON.parse(output)).toEqual({ id: options.event, generatesCode });
  },
);
