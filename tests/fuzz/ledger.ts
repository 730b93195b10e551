import { encodeEvents } from "@receipts/formats/ledger/events.ts";
import { isCalendarDate } from "@receipts/formats/ledger/ledger-values.ts";
import { decodeEvents } from "../../ledger/delivery/decode-events.ts";
import { formatAmount } from "../../ledger/money/amount.ts";
import { parseAmountInput } from "../../ledger/operations/input/parse-amount.ts";
import { parseDateInput } from "../../ledger/operations/input/parse-date.ts";
import { formatImportProblem } from "../../ledger/report/import-messages.ts";
import { appExports } from "../../ledger/testing/app-exports.ts";
import { importSplitwise } from "../../ledger/testing/import-splitwise.ts";
import { readRepositoryFile } from "./corpus.ts";
import { mutatedTexts } from "./mutate.ts";
import { assertThat, type FuzzSubject } from "./subject.ts";

const eventsSubject: FuzzSubject = {
  name: "events decoder",
  inputs: mutatedTexts([readRepositoryFile("content/demos/ledger/kyoto/events.json")]),
  testRunCount: 400,
  check: (text) => {
    const decoded = decodeEvents(text);
    if (decoded.ok) {
      assertThat(decodeEvents(encodeEvents(decoded.value)).ok, "accepted events do not round-trip");
      return "accepted";
    }
    const problem = decoded.error;
    assertThat(
      problem.code === "json" ? problem.line > 0 : problem.path.startsWith("$"),
      "a problem without a location",
    );
    return "rejected";
  },
};

const splitwiseCsv = `Date,Description,Category,Cost,Currency,Ann,Bea,Cal
2026-10-03,Supper,Dining out,1680.00,EUR,-560.00,-560.00,1120.00
2026-10-04,"Ann ""paid"" Cal",Payment,560.00,EUR,560.00,-560.00,0.00
2026-10-05,Train,Transport,500.00,JPY,-100,300.00,-200.0

2026-10-31,Total balance, , ,EUR,0.00,-1120.00,1120.00
`;

/** Plain sheets, as spreadsheets save them. They go through the reader of tables that other commands share. */
const sheets = [
  'Date,Description,Amount,Currency,Payer,Shared by\n2026-10-13,Rent,"1,200.00",EUR,Ann,"Ann, Bea"\n2026-10-14,"Tea\n""green""",4.50,EUR,Bea,Bea\n,,,,,\nTotal,,"1,204.50",EUR,,\n',
  "\ufeffsep=;\nFlat\n\nDatum;Beschreibung;Betrag;Bezahlt von\n13.10.2026;Rent;1.200,00 €;Ann\n14.10.26;Tea;4€50;Bea",
  "Who paid?\tWHAT\tAmount (EUR)\tDate\tNotes\nAnn\tRent\t1,200.00\t10/13/2026\tlate\nBea\tRefund\t(4.5)\t10/14/2026\t\n",
];

function createImportSubject(
  app: string,
  files: readonly string[],
  testRunCount: number,
): FuzzSubject {
  return {
    name: `${app} import`,
    inputs: mutatedTexts(files.flatMap((csv) => [csv, csv.replaceAll("\n", "\r\n")])),
    testRunCount,
    check: checkImport,
  };
}

async function checkImport(text: string): Promise<"accepted" | "rejected"> {
  const imported = await importSplitwise(text, "Flat");
  if (imported.ok) {
    assertThat(
      decodeEvents(encodeEvents(imported.value)).ok,
      "the imported events cannot be decoded",
    );
    return "accepted";
  }
  assertThat(
    /a\.csv(:\d+)?( is |: )/.test(formatImportProblem("a.csv", imported.error)),
    "a problem without a location",
  );
  return "rejected";
}

const amountSubject: FuzzSubject = {
  name: "typed amount",
  inputs: mutatedTexts(["1.234,56 EUR", "-€12.50", "¥４，８００", "1,00,000.5 KWD", "12"]),
  testRunCount: 500,
  check: (text) => {
    const parsed = parseAmountInput(text, { currencies: ["EUR"] });
    if (!parsed.ok) return "rejected";
    const { minor, currency } = parsed.value;
    const reparsed = parseAmountInput(`${formatAmount(minor, currency)} ${currency}`, {
      currencies: [],
    });
    assertThat(
      reparsed.ok && reparsed.value.minor === minor,
      "the printed amount is read differently",
    );
    return "accepted";
  },
};

const dateSubject: FuzzSubject = {
  name: "typed date",
  inputs: mutatedTexts(["2026/12/24", "24.12.26", "24 Dec 2026", "10月2日", "yesterday"]),
  testRunCount: 500,
  check: (text) => {
    const parsed = parseDateInput(text, { today: "2026-10-03" });
    assertThat(!parsed.ok || isCalendarDate(parsed.value), "not a calendar date");
    return parsed.ok ? "accepted" : "rejected";
  },
};

export const ledgerSubjects: readonly FuzzSubject[] = [
  eventsSubject,
  createImportSubject("Splitwise", [splitwiseCsv], 1000),
  ...Object.entries(appExports).map(([app, csv]) => createImportSubject(app, [csv], 300)),
  createImportSubject("sheet", sheets, 600),
  amountSubject,
  dateSubject,
];
