import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  loading: "Loading…",
  failed: "A file could not be loaded. Check your connection, and try again or reload the page.",
};

export type LoadingMessages = typeof messages;

export const loadingMessages = withFallback(messages, importTranslations("loading"));
