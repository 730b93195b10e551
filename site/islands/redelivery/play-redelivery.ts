import {
  type Redelivery,
  type RedeliveryAction,
  redeliveryActions,
} from "@receipts/formats/site/redelivery.ts";
import { redeliveryMessages } from "../../i18n/en/redelivery.ts";
import { getVerdict, playActions } from "../../views/redelivery/attempt.ts";
import { renderAttempt } from "../../views/redelivery/figure.ts";
import { pageLanguage, queryRequired } from "../widget/define.ts";
import { setContent } from "../widget/elements.ts";
import { fetchText } from "../widget/load.ts";

/** Fetches the states, and returns the handler of a button's value: an action, or `again`. */
export async function playRedelivery(host: HTMLElement): Promise<(value: string) => void> {
  const redelivery: Redelivery = JSON.parse(await fetchText(host.dataset["artifact"] ?? ""));
  const messages = redeliveryMessages[pageLanguage];
  let actions: readonly RedeliveryAction[] = [];
  return (value) => {
    const action = redeliveryActions.find((each) => each === value);
    actions = action === undefined ? [] : [...actions, action];
    const attempt = playActions(redelivery, actions);
    setContent(queryRequired(host, "[data-part=steps]"), renderAttempt(attempt, messages));
    setContent(
      queryRequired(host, "[role=status]"),
      messages.verdicts[getVerdict(attempt.ledgers)],
    );
    // A button with `aria-disabled` keeps the focus.
    for (const each of redeliveryActions)
      queryRequired(host, `[value=${each}]`).ariaDisabled =
        each in attempt.ledgers.sameId.next ? null : "true";
  };
}
