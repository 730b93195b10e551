import { readFileSync } from "node:fs";
import { admissionSchema } from "@receipts/formats/solver/admission.ts";
import { describe, expect, test } from "vitest";
import { admit } from "yichus";
import { languages } from "../../i18n/language.ts";
import { htmlOf } from "../../markup/html.ts";
import { batchOf, breakingOrder, decide, type Transfer } from "./decide.ts";
import { pictureOf, saysOf, verdictOf } from "./no-lock-parts.ts";

const sources = new URL("../../../content/demos/admission/", import.meta.url);
const textOf = (name: string) => readFileSync(new URL(name, sources), "utf8");
const program = ["ledger.bosatsu", "ledger.spec.bosatsu", "ledger_handlers.bosatsu"].map(
  (path) => ({
    path,
    text: textOf(path),
  }),
);
const accepted = new URL("../../../accepted/admission/escrow/admission.json", import.meta.url);
const admission = admissionSchema.parse(JSON.parse(readFileSync(accepted, "utf8")));
const { accounts, transfers } = batchOf(admission);

/** The sample with every amount moved, in ways that fall on both sides of each limit. */
const moved: readonly (readonly Transfer[])[] = Array.from({ length: 12 }, (_, step) =>
  transfers.map((it, at) => ({ ...it, amount: 5 + ((it.amount + step * (at + 3) * 5) % 120) })),
);

test("what the page decides by itself is what the solver decides", async () => {
  for (const batch of [transfers, ...moved]) {
    const operations = batch.map(({ id, from, to, amount }) => ({
      id,
      operation: "transfer",
      input: { source: from, target: to, amount },
    }));
    const result = await admit({ sources: program, batch: operations, explain: false });
    if (!result.ok) throw new Error(result.printed);
    const fitting = decide(accounts, batch).filter(({ breaks }) => breaks === undefined);
    expect(result.admitted).toEqual(fitting.map(({ id }) => id));
  }
});

test("a refused transfer that is forced in breaks its limit, in the order that is told", () => {
  expect.hasAssertions();
  for (const batch of [transfers, ...moved]) {
    const decided = decide(accounts, batch);
    for (const forced of decided.filter(({ breaks }) => breaks !== undefined)) {
      const balances = new Map(accounts.map(({ name, initial }) => [name, initial]));
      for (const { from, to, amount } of breakingOrder(decided, forced)) {
        balances.set(from, (balances.get(from) ?? 0) - amount);
        balances.set(to, (balances.get(to) ?? 0) + amount);
      }
      const account = accounts.find(({ name }) => name === forced.breaks?.account);
      const balance = balances.get(account?.name ?? "") ?? 0;
      const isBroken = balance < (account?.least ?? 0) || balance > (account?.most ?? balance);
      expect(isBroken, `${forced.id} leaves ${balance}`).toBe(true);
    }
  }
});

describe.each(languages)("%s", (language) => {
  test("the fact counts what the run admitted, and a forced transfer turns it red", () => {
    const batch = { language, accounts, transfers, forced: undefined };
    const { length } = admission.admitted;
    expect(htmlOf(saysOf(batch))).toContain(String(length));
    const refused = admission.operations.find(({ verdict }) => verdict !== "admitted")?.id ?? "";
    expect(htmlOf(verdictOf(batch, refused))).toContain("data-force");
    const forced = { ...batch, forced: refused };
    expect(htmlOf(saysOf(forced))).toContain("mark bad");
    expect(htmlOf(pictureOf(forced))).toContain("now bad");
  });
});
