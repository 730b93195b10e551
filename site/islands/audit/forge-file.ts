import { sha256OfText } from "@receipts/formats/text/digest.ts";
import { forgeWords } from "../../i18n/forge-words.ts";
import { digitsOf, lightOf } from "../../views/fingerprint.ts";
import { defineWidget, pageLanguage, partOf } from "../widget/define.ts";
import { fill } from "../widget/elements.ts";
import { insecureReason } from "../widget/secure-origin.ts";

/**
 * `<forge-file data-name="artifacts/…" data-digest="…">`: a published text that the reader changes, and whether
 * its digest is still the accepted one.
 */
defineWidget("forge-file", (host) => {
  const field = partOf<HTMLTextAreaElement>(host, "textarea");
  const back = partOf<HTMLButtonElement>(host, "button");
  const light = partOf(host, "[data-part=light]");
  const accepted = { text: field.defaultValue, digest: host.dataset["digest"] ?? "" };
  const words = forgeWords[pageLanguage];
  const look = async () => {
    const { value: text } = field;
    const refused = insecureReason();
    if (refused !== undefined) return fill(light, refused);
    const digest = await sha256OfText(text);
    // Drop a digest that further typing has made stale.
    if (text !== field.value) return;
    fill(light, lightOf({ text, digest, accepted }, words));
    fill(partOf(host, "[data-part=digits]"), digitsOf(digest, accepted.digest));
    back.disabled = digest === accepted.digest;
  };
  field.addEventListener("input", () => void look());
  back.addEventListener("click", () => {
    field.value = accepted.text;
    field.focus();
    void look();
  });
  // A browser may keep what was typed before the page was loaded anew.
  if (field.value !== accepted.text) void look();
});
