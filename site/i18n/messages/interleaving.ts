import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/interleaving.ts";
import { withFallback } from "../fallback.ts";

export type { InterleavingMessages } from "../en/interleaving.ts";

export const interleavingMessages = withFallback(messages, importTranslations("interleaving"));
