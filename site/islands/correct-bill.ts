import { forgeryWords } from "../i18n/forgery-words.ts";
import { correctionOf, correctionTable } from "../views/correction.ts";
import { grouped } from "../views/yen.ts";
import { defineWidget, pageLanguage, partOf } from "./widget/define.ts";
import { fill } from "./widget/elements.ts";

/** `<correct-bill data-typed="54000" data-names="[…]">`: the three journals of a corrected bill, at any price. */
defineWidget("correct-bill", (host) => {
  const price = partOf<HTMLInputElement>(host, "input");
  // The slider does nothing without scripts, so the build hides it.
  price.hidden = false;
  const { correction: words } = forgeryWords[pageLanguage];
  const names: readonly string[] = JSON.parse(host.dataset["names"] ?? "[]");
  const typed = BigInt(host.dataset["typed"] ?? "0");
  price.addEventListener("input", () => {
    const real = BigInt(price.value);
    const text = words.yen(grouped(real));
    price.setAttribute("aria-valuetext", text);
    host.querySelector("output")?.replaceChildren(text);
    const journals = correctionOf(typed, real, names.length);
    fill(partOf(host, "table"), correctionTable(journals, names, pageLanguage));
  });
});
