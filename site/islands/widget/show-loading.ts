import { loadingMessages } from "../../i18n/en/loading.ts";
import { pageLanguage } from "./define.ts";

/** A shorter wait is not announced, because the notice would only flicker. */
const silentMilliseconds = 200;

/**
 * Waits for a widget's code or data, and meanwhile adds a notice to its status area. If loading fails, the notice says
 * so until the next attempt, and the result is undefined.
 */
export async function showLoading<Loaded>(
  status: Element,
  loading: Promise<Loaded>,
): Promise<Loaded | undefined> {
  const messages = loadingMessages[pageLanguage];
  const clear = () => status.querySelector(".load-notice")?.remove();
  const show = (textContent: string): void => {
    clear();
    const notice = document.createElement("span");
    status.append(Object.assign(notice, { className: "load-notice", textContent }));
  };
  const timer = setTimeout(() => show(messages.loading), silentMilliseconds);
  try {
    const loaded = await loading;
    clear();
    return loaded;
  } catch {
    show(messages.failed);
    return undefined;
  } finally {
    clearTimeout(timer);
  }
}
