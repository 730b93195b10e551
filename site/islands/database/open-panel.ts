import { openDatabaseMessages } from "../../i18n/en/open-database.ts";
import { pageLanguage } from "../widget/define.ts";
import { buttonRow, element, setContent } from "../widget/elements.ts";
import { formatFailure, toTaskFailure } from "../widget/failure.ts";
import { getInsecureContextMessage } from "../widget/secure-origin.ts";
import { createProgressMeter, createTask } from "../widget/task.ts";
import { type DatabaseFiles, formatMegabytes, getDownloadSize } from "./files.ts";
import type { DatabaseStage } from "./messages.ts";
import { isLoading, type OpenDatabaseOptions } from "./open-options.ts";

const messages = openDatabaseMessages[pageLanguage];

/**
 * Creates a button that calls `open`, with a warning about the download's size, a progress bar, a stop button
 * and, if opening fails, the reason.
 */
export function createOpenPanel(
  files: DatabaseFiles,
  label: (size: string) => string,
  open: (options: OpenDatabaseOptions) => Promise<void>,
): HTMLElement {
  const size = formatMegabytes(getDownloadSize(files));
  const status = element("p", { class: "result", role: "status" });
  const meter = createProgressMeter(messages.progress);
  const { startButton, stopButton } = createTask(label(size), async (signal) => {
    const insecureMessage = getInsecureContextMessage();
    if (insecureMessage !== undefined) return setContent(status, insecureMessage);
    let lastStage: DatabaseStage | undefined;
    const onStage = (stage: DatabaseStage) => {
      // A screen reader would otherwise repeat the status for every block of bytes.
      if (stage.tag !== lastStage?.tag) setContent(status, messages[stage.tag]);
      lastStage = stage;
      if (stage.tag !== "loading") return meter.show(0, 0);
      const { received, total } = stage;
      meter.show(
        received,
        total,
        messages.loaded(formatMegabytes(received), formatMegabytes(total)),
      );
    };
    try {
      await open({ onStage, signal });
      setContent(status);
    } catch (error) {
      const tookTooLong = isLoading(lastStage) ? messages.stalled : messages.startTimedOut;
      const broken = (message: string) =>
        messages[message.includes("WebAssembly") ? "unsupported" : "broken"](message);
      setContent(status, formatFailure(toTaskFailure(error), { ...messages, tookTooLong, broken }));
    }
    meter.host.hidden = true;
  });
  const warning = element("p", "narrow-only", messages.downloadSize(size));
  return element(
    "div",
    "open-panel",
    warning,
    buttonRow(startButton, stopButton),
    meter.host,
    status,
  );
}
