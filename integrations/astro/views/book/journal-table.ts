import type {
  LedgerSnapshot,
  SnapshotGroup,
  SnapshotJournal,
} from "@receipts/formats/ledger/snapshot.ts";
import { type Attributes, element, type Markup, withSources } from "@receipts/markup/markup.ts";
import { cell, columnHead, numberCell, numberHead, row } from "@receipts/markup/table.ts";
import type { LedgerText } from "./english.ts";
import { formatLedgerAmount, getKindLabels, getMemberName } from "./ledger-text.ts";

type JournalTableOptions = {
  readonly snapshot: LedgerSnapshot;
  readonly group: SnapshotGroup;
  readonly messages: LedgerText;
  /** Whether each journal's idempotency key is shown. */
  readonly showsKeys: boolean;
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
  const { member, postingType, credit, debit, currency } = options.messages;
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
    { class: "receipts-view journals" },
    options.caption,
    element("thead", {}, row(head)),
    bodies,
  );
}

function renderJournalRows(
  journal: SnapshotJournal,
  { snapshot, group, messages, showsKeys, remarks }: JournalTableOptions,
): Markup {
  const { sequence, kind, title, date, key, postings } = journal;
  const labels = getKindLabels(journal, messages);
  const [year = 0, month = 0, day = 0] = date.split("-").map(Number);
  const time = element("time", { datetime: date }, messages.formatDate(year, month, day));
  const details = [time, ...remarks(journal)].map((item) => [" · ", item]);
  const heading = element(
    "th",
    { scope: "rowgroup", colspan: 5 },
    [element("span", { class: "sequence" }, String(sequence)), " "],
    [element("b", {}, labels[kind]), title === null ? "" : ` · ${messages.translateTitle(title)}`],
    element(
      "span",
      { class: "soft" },
      details,
      showsKeys ? [element("br"), element("code", {}, key)] : undefined,
    ),
  );
  const source = `/groups/${snapshot.groups.indexOf(group)}/journals/${group.journals.indexOf(journal)}`;
  const rows = postings.map(({ member, kind: postingKind, currency, minor }, index) =>
    row(
      cell(getMemberName(group, member)),
      element("td", { class: "soft" }, labels[postingKind]),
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
