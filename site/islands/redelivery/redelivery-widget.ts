import { defineWidget, queryRequired } from "../widget/define.ts";
import { lazy, preload } from "../widget/load.ts";

/** `<redelivery-here data-artifact="…">` loads its code and the recorded states when the reader first approaches it. */
defineWidget("redelivery-here", (host) => {
  const load = lazy(async () => (await import("./play-redelivery.ts")).playRedelivery(host));
  preload(host, load);
  const reportFailure = () =>
    queryRequired(host, "[role=status]").replaceChildren(host.dataset["failure"] ?? "");
  for (const button of host.querySelectorAll("button"))
    button.addEventListener(
      "click",
      () => void load().then((press) => press(button.value), reportFailure),
    );
});
