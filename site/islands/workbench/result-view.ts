import { renderBandTable } from "@receipts/astro/views/admission/bands.ts";
import {
  type FigureRenderer,
  renderAnyOrderCost,
  renderWriteRounds,
} from "@receipts/astro/views/admission/rounds.ts";
import { renderVerdictTable } from "@receipts/astro/views/admission/verdict-table.ts";
import { createVerdictBadge, element, type Markup } from "@receipts/markup/markup.ts";
import { renderRichText } from "@receipts/markup/rich-text.ts";
import {
  columnHead,
  numberCell,
  numberHead,
  row,
  rowHead,
  scrollable,
  table,
} from "@receipts/markup/table.ts";
import { admissionMessages } from "../../i18n/en/admission.ts";
import { workbenchMessages } from "../../i18n/en/workbench.ts";
import { renderIndependenceHints, renderWitnesses } from "../../views/admission-figures.ts";
import type { AdmissionView } from "../../workers/admission-view.ts";
import type { AdmitResponse, CertificateCheck } from "../../workers/editor-messages.ts";
import { pageLanguage } from "../widget/define.ts";

const messages = workbenchMessages[pageLanguage];
const admissionText = admissionMessages[pageLanguage];

type AdmitDecision = NonNullable<AdmitResponse["decision"]>;

/** Renders the details of a result, with the same views as the published one. */
export function renderResult({ view }: AdmitDecision): Markup {
  const { admission, figures } = view;
  const renderFigure: FigureRenderer = (pointer) => figures.get(pointer) ?? "";
  const section = (title: string, ...content: readonly Markup[]) => [
    element("h2", {}, title),
    content,
  ];
  return [
    element("p", { class: "why" }, renderRichText(admissionText.replay(admission.replay))),
    element("div", { class: "certificate why" }, element("p", {}, messages.certifying)),
    view.accounts.length > 0 ? section(messages.accounts, renderAccountTable(view)) : undefined,
    section(
      messages.headings.verdicts,
      renderTruncationNote(view),
      renderVerdictTable(admission, admissionText, () => undefined),
      view.accounts.length > 0 ? undefined : renderIndependenceHints(admission, admissionText),
    ),
    section(messages.headings.bands, renderBandTable(admission, admissionText.bands)),
    section(
      messages.headings.cost,
      renderWriteRounds(admission.rounds, admissionText.rounds, renderFigure),
      admission.price === null
        ? undefined
        : renderAnyOrderCost(admission.price, admissionText.rounds, renderFigure),
    ),
    admission.components.length === 0
      ? undefined
      : section(messages.headings.search, renderWitnesses(admission, admissionText, renderFigure)),
  ];
}

function renderTruncationNote({ admission, counts }: AdmissionView): Markup {
  const { length } = admission.operations;
  return length === counts.operations
    ? undefined
    : element("p", {}, messages.truncatedList(length, counts.operations));
}

/** Renders whether the certificate checker confirmed the result, and which claims only a rerun can check. */
export function renderCertificate(certificate: CertificateCheck): Markup {
  if (!certificate.ok) {
    const { pointer, found: actual, expected } = certificate;
    return element(
      "p",
      {},
      createVerdictBadge("bad", messages.certificateFails(pointer, actual, expected)),
    );
  }
  const claims = certificate.rerun.map((claim) => element("li", {}, claim));
  const summary = element("summary", {}, messages.rerunOnly);
  return [
    element("p", {}, messages.certificateHolds(certificate.checked)),
    element("details", {}, summary, element("ul", { lang: "en" }, claims)),
  ];
}

function renderAccountTable({ accounts, admission, deferralsByKey }: AdmissionView): Markup {
  const { key, ...columns } = messages.accountColumns;
  const rows = accounts.map((account) => {
    const interval = admission.keys.find((entry) => entry.key === account.key)?.interval;
    const intervalText = interval === undefined ? "" : `${interval.low}–${interval.high}`;
    const { operations, admitted, deferred, inconclusive } = account;
    const deferredByAccount = deferralsByKey.get(account.key) ?? 0;
    const cells = [operations, admitted, deferred, deferredByAccount, inconclusive].map(String);
    return row(rowHead(element("code", {}, account.key)), [...cells, intervalText].map(numberCell));
  });
  const head = [columnHead(key), Object.values(columns).map(numberHead)];
  return scrollable(messages.accounts, table({ class: "accounts", head, rows }));
}
