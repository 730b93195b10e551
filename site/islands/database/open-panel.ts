import { openWords } from "../../i18n/open-words.ts";
import { pageLanguage } from "../widget/define.ts";
import { buttonRow, element, fill } from "../widget/elements.ts";
import { failureOf, failureText } from "../widget/failure.ts";
import { insecureReason } from "../widget/secure-origin.ts";
import { createTask, progressMeter } from "../widget/task.ts";
import { type DatabaseFiles, megabytes, sizeOf } from "./files.ts";
import type { Stage } from "./messages.ts";
import { isLoading, type Opening } from "./opening.ts";

const words = openWords[pageLanguage];

/**
 * Creates a button that calls `open`, with a warning about the download's size, a progress bar, a stop button
 * and, if opening fails, the reason.
 */
export function openPanel(
  files: DatabaseFiles,
  label: (size: string) => string,
  open: (opening: Opening) => Promise<void>,
): HTMLElement {
  const size = megabytes(sizeOf(files));
  const status = element("p", { class: "result", role: "status" });
  const meter = progressMeter(words.progress);
  const { go, stop } = createTask(label(size), async (stopped) => {
    const refused = insecureReason();
    if (refused !== undefined) return fill(status, refused);
    let reached: Stage | undefined;
    const onStage = (stage: Stage) => {
      // A screen reader would otherwise repeat the status for every block of bytes.
      if (stage.tag !== reached?.tag) fill(status, words[stage.tag]);
      reached = stage;
      if (stage.tag !== "loading") return meter.show(0, 0);
      const { received, total } = stage;
      meter.show(received, total, words.loaded(megabytes(received), megabytes(total)));
    };
    try {
      await open({ onStage, stopped });
      fill(status);
    } catch (problem) {
      const tookTooLong = isLoading(reached) ? words.stalled : words.slow;
      fill(status, failureText(failureOf(problem), { ...words, tookTooLong }));
    }
    meter.host.hidden = true;
  });
  const warning = element("p", "narrow-only", words.weighs(size));
  return element("div", "open-panel", warning, buttonRow(go, stop), meter.host, status);
}
