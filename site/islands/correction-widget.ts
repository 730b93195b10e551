import { forgeryMessages } from "../i18n/messages/forgery.ts";
import { computeCorrectionJournals, renderCorrectionTable } from "../views/correction.ts";
import { formatThousands } from "../views/yen.ts";
import { defineWidget, pageLanguage, queryRequired } from "./widget/define.ts";
import { setContent } from "./widget/elements.ts";

/**
 * `<correct-bill data-typed="54000" data-names="[…]">` lets the reader correct the price of a bill with a slider. It
 * shows the three resulting ledger journals: the original entry, its reversal and the corrected entry.
 */
defineWidget("correct-bill", (host) => {
  const priceSlider = queryRequired<HTMLInputElement>(host, "input");
  // The slider does nothing without scripts, so the build hides it.
  priceSlider.hidden = false;
  const { correction: messages } = forgeryMessages[pageLanguage];
  const names: readonly string[] = JSON.parse(host.dataset["names"] ?? "[]");
  const enteredPrice = BigInt(host.dataset["typed"] ?? "0");
  priceSlider.addEventListener("input", () => {
    const correctPrice = BigInt(priceSlider.value);
    const text = messages.yen(formatThousands(correctPrice));
    priceSlider.setAttribute("aria-valuetext", text);
    host.querySelector("output")?.replaceChildren(text);
    const journals = computeCorrectionJournals(enteredPrice, correctPrice, names.length);
    setContent(queryRequired(host, "table"), renderCorrectionTable(journals, names, pageLanguage));
  });
});
