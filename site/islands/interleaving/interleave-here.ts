import { interleaveHereWords } from "../../i18n/interleave-here-words.ts";
import { defineWidget, pageLanguage } from "../widget/define.ts";
import { button, buttonRow, element, fill, say, statusArea } from "../widget/elements.ts";
import { messageOf } from "../widget/failure.ts";
import { lazy } from "../widget/load.ts";
import type { InterleavingDemo } from "./demo.ts";
import type { Lab } from "./lab.ts";

/**
 * `<interleave-here data-demos="…">` offers scenarios to edit and run. It loads the lab when the reader asks
 * for the sources or follows a share link.
 */
defineWidget("interleave-here", (host) => {
  const demos: readonly InterleavingDemo[] = JSON.parse(host.dataset["demos"] ?? "[]");
  const words = interleaveHereWords[pageLanguage];
  const options = demos.map(({ id, title }) => new Option(title, id));
  const chooser = element("select", { "aria-label": words.demo }, options);
  const status = statusArea();
  const place = element("div", "lab", status);
  const page = { host: place, status, demos, chooser };
  const load = lazy(async () => (await import("./lab.ts")).mountLab(page));
  const act = (action: keyof Lab) =>
    load()
      .then((lab) => lab[action]())
      .catch((problem: unknown) => say(status, words.broken(messageOf(problem))));
  const follow = (): void => {
    if (/^#i\d+:/.test(location.hash)) void act("followLink");
  };
  const edit = button(words.edit, "edit", () => act("openChosen"));
  fill(host, buttonRow(element("label", "", `${words.demo} `, chooser), edit), place);
  addEventListener("hashchange", follow);
  follow();
});
