import type { LiveLedgerMessages } from "../../i18n/en/live-ledger.ts";
import type { RecordProblem } from "../../workers/live-ledger.messages.ts";

type RejectionContext = {
  readonly messages: LiveLedgerMessages;
  readonly getName: (member: string) => string;
  /** Formats minor units of the event's currency. */
  readonly formatAmount: (minor: bigint) => string;
};

/** Says why the ledger rejected an event, in the terms of the forms. Returns `undefined` for a problem that no form can cause. */
export function describeRejection(
  problem: RecordProblem,
  { messages, getName, formatAmount }: RejectionContext,
): string | undefined {
  const { problems } = messages;
  switch (problem.code) {
    case "same_member":
      return problems.sameMember(getName(problem.member));
    case "not_positive":
      return problems.notPositive(messages.amount);
    case "nothing_to_share":
      return problems.zeroSum(messages.paid);
    case "no_weight":
      return problems.zeroSum(messages.parts.shares);
    case "percent_sum":
      return problems.percentSum(problem.sum);
    case "exact_sum":
      return problems.exactSum(formatAmount(problem.sum), formatAmount(problem.total));
    case "wrong_sign":
      return problems.wrongSign(
        getName(problem.member),
        formatAmount(problem.amount),
        formatAmount(problem.total),
      );
    case "former_currency":
      return problems.formerCurrency(problem.currency, problem.ended);
    case "version_conflict":
    case "deleted_already":
    case "not_there":
    case "told_differently":
      return problems.outdated;
    default:
      return undefined;
  }
}
