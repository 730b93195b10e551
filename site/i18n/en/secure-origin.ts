import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  insecure:
    "This page was loaded over plain http, where browsers block the clipboard, digests and the database. Use https or localhost.",
};

export type SecureOriginMessages = typeof messages;

export const secureOriginMessages = withFallback(messages, importTranslations("secure-origin"));
