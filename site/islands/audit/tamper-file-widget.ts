import { sha256Hex } from "@receipts/formats/text/digest.ts";
import { tamperMessages } from "../../i18n/en/tamper-file.ts";
import { renderDigestDigits, renderDigestStatus } from "../../views/digest-comparison.ts";
import { defineWidget, pageLanguage, queryRequired } from "../widget/define.ts";
import { setContent } from "../widget/elements.ts";
import { followControls } from "../widget/follow-controls.ts";
import { getInsecureContextMessage } from "../widget/secure-origin.ts";

/**
 * `<forge-file data-name="artifacts/…" data-digest="…">` lets the reader edit a published file, and shows whether its
 * digest still matches the accepted one.
 */
defineWidget("forge-file", (host) => {
  const field = queryRequired<HTMLTextAreaElement>(host, "textarea");
  const resetButton = queryRequired<HTMLButtonElement>(host, "button");
  const indicator = queryRequired(host, "[data-part=light]");
  const accepted = { text: field.defaultValue, digest: host.dataset["digest"] ?? "" };
  const messages = tamperMessages[pageLanguage];
  const updateDigest = async () => {
    const { value: text } = field;
    const insecureMessage = getInsecureContextMessage();
    if (insecureMessage !== undefined) return setContent(indicator, insecureMessage);
    const digest = await sha256Hex(text);
    // Drop a digest that further typing has made stale.
    if (text !== field.value) return;
    setContent(indicator, renderDigestStatus({ text, digest, accepted }, messages));
    setContent(
      queryRequired(host, "[data-part=digits]"),
      renderDigestDigits(digest, accepted.digest),
    );
    resetButton.disabled = digest === accepted.digest;
  };
  followControls(host, () => void updateDigest());
  resetButton.addEventListener("click", () => {
    field.value = accepted.text;
    field.focus();
    // The audit reads this field too.
    field.dispatchEvent(new Event("input", { bubbles: true }));
  });
});
