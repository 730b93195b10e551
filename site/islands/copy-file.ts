import { defineWidget } from "./widget/define.ts";
import { button, element, setContent } from "./widget/elements.ts";
import { getInsecureContextMessage } from "./widget/secure-origin.ts";

/**
 * `<copy-file data-label="…" data-copied="…" data-refused="…">` is a button that copies the source file on the page,
 * as displayed but without line numbers.
 */
defineWidget("copy-file", (host) => {
  const { label = "", copied = "", refused: failureMessage = "" } = host.dataset;
  const status = element("span", { role: "status" });
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(getDisplayedText());
      status.replaceChildren(copied);
    } catch {
      status.replaceChildren(getInsecureContextMessage() ?? failureMessage);
    }
  };
  setContent(host, button(label, "quiet", copy), " ", status);
});

function getDisplayedText(): string {
  const lines = [...document.querySelectorAll("pre.numbered .line")].map((line) => {
    const number = line.querySelector(".number")?.textContent ?? "";
    return (line.textContent ?? "").slice(number.length);
  });
  return `${lines.join("\n")}\n`;
}
