import type {
  LedgerSnapshot,
  SnapshotGroup,
  SnapshotJournal,
} from "@receipts/formats/ledger/snapshot.ts";
import type { Language } from "@receipts/formats/site/languages.ts";
import { ledgerMessages } from "../i18n/en/ledger.ts";
import { formatDate } from "../i18n/format.ts";
import { type Attributes, element, type Markup, withSources } from "../markup/markup.ts";
import { formatLedgerAmount, getMemberName } from "./ledger-text.ts";
import { cell, columnHead, numberCell, numberHead, row } from "./table.ts";

type JournalTableOptions = {
  readonly snapshot: LedgerSnapshot;
  readonly group: SnapshotGroup;
  readonly language: Language;
  readonly caption: Markup;
  /** Returns the remarks after a journal's date, such as which journal it reverses. */
  readonly remarks: (journal: SnapshotJournal) => readonly Markup[];
  readonly attributes?: (journal: SnapshotJournal) => Attributes;
};

/** Returns a table with a heading for each journal and a row for each of its postings. */
export function renderJournalTable(
  journals: readonly SnapshotJournal[],
  options: JournalTableOptions,
): Markup {
  const { member, postingType, credit, debit, currency } = ledgerMessages[options.language];
  const head = [
    [member, postingType].map(columnHead),
    [credit, debit].map(numberHead),
    columnHead(currency),
  ];
  const bodies = journals.map((item) =>
    element("tbody", options.attributes?.(item), renderJournalRows(item, options)),
  );
  return element(
    "table",
    { class: "journals" },
    options.caption,
    element("thead", {}, row(head)),
    bodies,
  );
}

function renderJournalRows(
  journal: SnapshotJournal,
  { snapshot, group, language, remarks }: JournalTableOptions,
): Markup {
  const { sequence, kind, title, date, key, postings } = journal;
  const messages = ledgerMessages[language];
  const time = element("time", { datetime: date }, formatDate(date, language));
  const details = [time, ...remarks(journal)].map((item) => [" · ", item]);
  const heading = element(
    "th",
    { scope: "rowgroup", colspan: 5 },
    [element("span", { class: "sequence" }, String(sequence)), " "],
    [
      element("b", {}, messages.journals[kind]),
      title === null ? "" : ` · ${messages.translateTitle(title)}`,
    ],
    element("span", { class: "soft" }, details, element("br"), element("code", {}, key)),
  );
  const source = `/groups/${snapshot.groups.indexOf(group)}/journals/${group.journals.indexOf(journal)}`;
  const rows = postings.map(({ member, kind: postingKind, currency, minor }, index) =>
    row(
      cell(getMemberName(group, member)),
      element("td", { class: "soft" }, messages.postings[postingKind]),
      [minor, -minor].map((side) => {
        if (side <= 0n) return numberCell("");
        const text = formatLedgerAmount(snapshot, currency, side);
        return withSources(numberCell(text), `${source}/postings/${index}/minor`);
      }),
      element("td", { class: "soft" }, currency),
    ),
  );
  return [element("tr", { class: "journal" }, heading), rows];
}
