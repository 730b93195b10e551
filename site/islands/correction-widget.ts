import { formatThousands } from "@receipts/formats/text/thousands.ts";
import { forgeryMessages } from "../i18n/en/forgeries.ts";
import { type CorrectedBill, renderCorrection } from "../views/correction.ts";
import { defineWidget, pageLanguage, queryRequired } from "./widget/define.ts";
import { setContent } from "./widget/elements.ts";
import { followControls } from "./widget/follow-controls.ts";

/**
 * `<correct-bill data-bill="{…}">` lets the reader correct the price of a bill with a slider. It
 * shows the three resulting ledger journals: the original entry, its reversal and the corrected entry.
 */
defineWidget("correct-bill", (host) => {
  const priceSlider = queryRequired<HTMLInputElement>(host, "input");
  // The slider does nothing without scripts, so the build hides it.
  priceSlider.hidden = false;
  const { correction: messages } = forgeryMessages[pageLanguage];
  const bill: CorrectedBill = JSON.parse(host.dataset["bill"] ?? "{}");
  followControls(host, () => {
    const correctPrice = BigInt(priceSlider.value);
    const text = messages.yen(formatThousands(correctPrice));
    priceSlider.setAttribute("aria-valuetext", text);
    host.querySelector("output")?.replaceChildren(text);
    setContent(queryRequired(host, "table"), renderCorrection(bill, correctPrice, pageLanguage));
  });
});
