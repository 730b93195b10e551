import type { Book, BookGroup, BookJournal } from "@receipts/formats/ledger/book.ts";
import { dateInWords } from "../i18n/dates.ts";
import type { Language } from "../i18n/language.ts";
import { ledgerWords } from "../i18n/ledger-words.ts";
import { type Attributes, element, type Markup } from "../markup/markup.ts";
import { amountText, memberName } from "./ledger-text.ts";
import { cell, columnHead, numberCell, numberHead, row } from "./table.ts";

type JournalView = {
  readonly book: Book;
  readonly group: BookGroup;
  readonly language: Language;
  readonly caption: Markup;
  /** Returns the remarks after a journal's date, such as which journal it reverses. */
  readonly remarks: (journal: BookJournal) => readonly Markup[];
  readonly attributes?: (journal: BookJournal) => Attributes;
};

/** Returns a table with a heading for each journal and a row for each of its postings. */
export function journalTable(journals: readonly BookJournal[], view: JournalView): Markup {
  const { member, line, gave, used, currency } = ledgerWords[view.language];
  const head = [[member, line].map(columnHead), [gave, used].map(numberHead), columnHead(currency)];
  const bodies = journals.map((it) => element("tbody", view.attributes?.(it), rowsOf(it, view)));
  return element(
    "table",
    { class: "journals" },
    view.caption,
    element("thead", {}, row(head)),
    bodies,
  );
}

function rowsOf(journal: BookJournal, { book, group, language, remarks }: JournalView): Markup {
  const { sequence, kind, title, date, key, postings } = journal;
  const words = ledgerWords[language];
  const time = element("time", { datetime: date }, dateInWords(date, language));
  const details = [time, ...remarks(journal)].map((it) => [" · ", it]);
  const heading = element(
    "th",
    { scope: "rowgroup", colspan: 5 },
    [element("span", { class: "sequence" }, String(sequence)), " "],
    [element("b", {}, words.journals[kind]), title === null ? "" : ` · ${words.title(title)}`],
    element("span", { class: "soft" }, details, element("br"), element("code", {}, key)),
  );
  const rows = postings.map(({ member, kind: posted, currency, minor }) =>
    row(
      cell(memberName(group, member)),
      element("td", { class: "soft" }, words.postings[posted]),
      [minor, -minor].map((side) => numberCell(side > 0n ? amountText(book, currency, side) : "")),
      element("td", { class: "soft" }, currency),
    ),
  );
  return [element("tr", { class: "journal" }, heading), rows];
}
