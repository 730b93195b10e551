import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  stop: "Stop",
  noReason: "no reason given",
  scriptUnavailable: "its script could not be downloaded",
  tookTooLong: (seconds: number) => `Timed out after ${seconds} seconds.`,
};

export type TaskMessages = typeof messages;

export const taskMessages = withFallback(messages, importTranslations("task"));
