import { defineWidget, queryRequired } from "../widget/define.ts";
import { lazy, preload } from "../widget/load.ts";
import { showLoading } from "../widget/show-loading.ts";

/** `<redelivery-here data-artifact="…">` loads its code and the recorded states when the reader first approaches it. */
defineWidget("redelivery-here", (host) => {
  const load = lazy(async () => (await import("./play-redelivery.ts")).playRedelivery(host));
  preload(host, load);
  const status = queryRequired(host, "[role=status]");
  for (const button of host.querySelectorAll("button"))
    button.addEventListener("click", async () =>
      (await showLoading(status, load()))?.(button.value),
    );
});
