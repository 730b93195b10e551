import { scriptBudgets } from "@receipts/formats/site/script-budgets.ts";
import { interleavingWidgetMessages } from "../../i18n/en/interleaving-widget.ts";
import { defineWidget, pageLanguage } from "../widget/define.ts";
import { button, buttonRow, createStatusArea, element, setContent } from "../widget/elements.ts";
import { lazy } from "../widget/load.ts";
import { createStateSlot } from "../widget/saved-state.ts";
import { showLoading } from "../widget/show-loading.ts";
import type { InterleavingDemo } from "./demo.ts";
import type { Lab } from "./lab.ts";
import { createLabEdits } from "./lab-edits.ts";

/**
 * `<interleave-here data-demos="…">` offers concurrency scenarios to edit and run. It loads the lab (the editor and
 * runner in lab.ts) when the reader opens the sources or follows a share link.
 */
defineWidget("interleave-here", (host) => {
  const demos: readonly InterleavingDemo[] = JSON.parse(host.dataset["demos"] ?? "[]");
  const messages = interleavingWidgetMessages[pageLanguage];
  const options = demos.map(({ id, title }) => new Option(title, id));
  const demoSelect = element("select", { "aria-label": messages.demo }, options);
  const status = createStatusArea();
  const container = element("div", "lab", status);
  const slot = createStateSlot((text) => /^i\d+:/.test(text));
  const edits = createLabEdits();
  const page = { widget: host, host: container, status, demos, demoSelect, slot, edits };
  const load = lazy(async () => (await import("./lab.ts")).mountLab(page));
  const runLabAction = async (action: keyof Lab) => (await showLoading(status, load()))?.[action]();
  const editButton = button(messages.edit, "edit", () => runLabAction("update"));
  const { editor, editorWorker, languageFeatures } = scriptBudgets;
  const kilobytes = (editor + editorWorker + languageFeatures) / 1000;
  setContent(
    host,
    buttonRow(element("label", "", `${messages.demo} `, demoSelect), editButton),
    element("p", "soft", messages.downloadSize(kilobytes)),
    container,
  );
  slot.onArrival(() => void runLabAction("followLink"));
  if (slot.read() !== undefined) void runLabAction("followLink");
});
