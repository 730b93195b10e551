import { admissionWords } from "../../i18n/admission-words.ts";
import { workbenchWords } from "../../i18n/workbench-words.ts";
import { element, type Markup, mark } from "../../markup/markup.ts";
import { bands } from "../../views/bands.ts";
import { priceFigures, type ShowFigure, witnesses, writeRounds } from "../../views/figures.ts";
import { sentence } from "../../views/sentence.ts";
import {
  columnHead,
  numberCell,
  numberHead,
  row,
  rowHead,
  scrollable,
  table,
} from "../../views/table.ts";
import { independence, verdictTable } from "../../views/verdict-table.ts";
import type { AdmitAnswer, Certificate } from "../../workers/editor-messages.ts";
import type { ShownAdmission } from "../../workers/shown-admission.ts";
import { pageLanguage } from "../widget/define.ts";

const words = workbenchWords[pageLanguage];
const terms = admissionWords[pageLanguage];

type Decided = NonNullable<AdmitAnswer["decided"]>;

/** Renders a result with the same views as the published one. */
export function resultView({ shown }: Decided): Markup {
  const { admission, figures } = shown;
  const show: ShowFigure = (pointer) => figures.get(pointer) ?? "";
  const titled = (title: string, ...content: readonly Markup[]) => [
    element("h3", {}, title),
    content,
  ];
  return [
    element("p", { class: "why" }, sentence(terms.replay(admission.replay))),
    element("div", { class: "certificate why" }, element("p", {}, words.certifying)),
    shown.accounts.length > 0 ? titled(words.accounts, accountTable(shown)) : undefined,
    titled(
      words.headings.verdicts,
      firstOf(shown),
      verdictTable(admission, terms, () => undefined),
      shown.accounts.length > 0 ? undefined : independence(admission, terms),
    ),
    titled(words.headings.bands, bands(admission, terms, "live-bands")),
    titled(
      words.headings.cost,
      writeRounds(terms.rounds, show),
      admission.price === null ? undefined : priceFigures(admission.price, terms.rounds, show),
    ),
    admission.components.length === 0
      ? undefined
      : titled(words.headings.search, witnesses(admission, terms, show)),
  ];
}

function firstOf({ admission, counts }: ShownAdmission): Markup {
  const { length } = admission.operations;
  return length === counts.operations
    ? undefined
    : element("p", {}, words.firstOf(length, counts.operations));
}

/** Shows whether the certificate checker confirmed the result, and which claims only a rerun can check. */
export function certificateView(certificate: Certificate): Markup {
  if (!certificate.ok) {
    const { pointer, found, expected } = certificate;
    return element("p", {}, mark("bad", words.certificateFails(pointer, found, expected)));
  }
  const claims = certificate.rerun.map((claim) => element("li", {}, claim));
  const summary = element("summary", {}, words.rerunOnly);
  return [
    element("p", {}, words.certificateHolds(certificate.checked)),
    element("details", {}, summary, element("ul", { lang: "en" }, claims)),
  ];
}

function accountTable({ accounts, admission }: ShownAdmission): Markup {
  const { key, ...columns } = words.accountColumns;
  const rows = accounts.map((account) => {
    const interval = admission.keys.find((it) => it.key === account.key)?.interval;
    const band = interval === undefined ? "" : `${interval.low}–${interval.high}`;
    const { operations, admitted, deferred, turnedAway, inconclusive } = account;
    const cells = [operations, admitted, deferred, turnedAway, inconclusive].map(String);
    return row(rowHead(element("code", {}, account.key)), [...cells, band].map(numberCell));
  });
  const head = [columnHead(key), Object.values(columns).map(numberHead)];
  return scrollable(words.accounts, table({ class: "accounts", head, rows }));
}
