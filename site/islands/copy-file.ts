import { defineWidget } from "./widget/define.ts";
import { button, element, fill } from "./widget/elements.ts";
import { insecureReason } from "./widget/secure-origin.ts";

/**
 * `<copy-file data-label="…" data-copied="…" data-refused="…">`: a button that copies the file of its
 * page, line by line as shown and without the numbers.
 */
defineWidget("copy-file", (host) => {
  const { label = "", copied = "", refused = "" } = host.dataset;
  const status = element("span", { role: "status" });
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(shownText());
      status.replaceChildren(copied);
    } catch {
      status.replaceChildren(insecureReason() ?? refused);
    }
  };
  fill(host, button(label, "quiet", copy), " ", status);
});

function shownText(): string {
  const lines = [...document.querySelectorAll("pre.numbered .line")].map((line) => {
    const number = line.querySelector(".number")?.textContent ?? "";
    return (line.textContent ?? "").slice(number.length);
  });
  return `${lines.join("\n")}\n`;
}
