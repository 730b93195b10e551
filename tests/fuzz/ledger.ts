import { encodeEvents } from "@receipts/formats/ledger/events.ts";
import { isCalendarDate } from "@receipts/formats/ledger/ledger-values.ts";
import { decodeEvents } from "../../ledger/delivery/decode-events.ts";
import { importSplitwise } from "../../ledger/exchange/splitwise.ts";
import { formatAmount } from "../../ledger/money/amount.ts";
import { importWords } from "../../ledger/report/import-words.ts";
import { readAmount } from "../../ledger/verbs/read-amount.ts";
import { readDay } from "../../ledger/verbs/read-day.ts";
import { nearly } from "./mutate.ts";
import { must, type Subject } from "./subject.ts";
import { textOf } from "./texts.ts";

const events: Subject = {
  name: "events decoder",
  inputs: nearly([textOf("content/demos/ledger/kyoto/events.json")]),
  fewRuns: 400,
  judge: (text) => {
    const decoded = decodeEvents(text);
    if (decoded.ok) {
      must(decodeEvents(encodeEvents(decoded.value)).ok, "what was taken cannot be written");
      return "taken";
    }
    const { problem } = decoded;
    must(problem.code === "json" ? problem.line > 0 : problem.path.startsWith("$"), "no place");
    return "refused";
  },
};

const table = `Date,Description,Category,Cost,Currency,Ann,Bea,Cal
2026-10-03,Supper,Dining out,1680.00,EUR,-560.00,-560.00,1120.00
2026-10-04,"Ann ""paid"" Cal",Payment,560.00,EUR,560.00,-560.00,0.00
2026-10-05,Train,Transport,500.00,JPY,-100,300.00,-200.0

2026-10-31,Total balance, , ,EUR,0.00,-1120.00,1120.00
`;

const splitwise: Subject = {
  name: "Splitwise import",
  inputs: nearly([table, table.replaceAll("\n", "\r\n")]),
  fewRuns: 1000,
  judge: async (text) => {
    const imported = await importSplitwise(text, "Flat");
    if (imported.ok) {
      must(decodeEvents(encodeEvents(imported.value)).ok, "it makes events that nobody takes");
      return "taken";
    }
    must(/a\.csv(:\d+)?( is |: )/.test(importWords("a.csv", imported.problem)), "no place");
    return "refused";
  },
};

const amount: Subject = {
  name: "typed amount",
  inputs: nearly(["1.234,56 EUR", "-€12.50", "¥４，８００", "1,00,000.5 KWD", "12"]),
  fewRuns: 500,
  judge: (text) => {
    const read = readAmount(text, { currencies: ["EUR"] });
    if (!read.ok) return "refused";
    const { minor, currency } = read.value;
    const again = readAmount(`${formatAmount(minor, currency)} ${currency}`, { currencies: [] });
    must(again.ok && again.value.minor === minor, "the printed amount is read differently");
    return "taken";
  },
};

const day: Subject = {
  name: "typed date",
  inputs: nearly(["2026/12/24", "24.12.26", "24 Dec 2026", "10月2日", "yesterday"]),
  fewRuns: 500,
  judge: (text) => {
    const read = readDay(text, { today: "2026-10-03" });
    must(!read.ok || isCalendarDate(read.value), "not a calendar date");
    return read.ok ? "taken" : "refused";
  },
};

export const ledgerSubjects: readonly Subject[] = [events, splitwise, amount, day];
