import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/interleaving-widget.ts";
import { withFallback } from "../fallback.ts";

export type { InterleavingWidgetMessages } from "../en/interleaving-widget.ts";

export const interleavingWidgetMessages = withFallback(
  messages,
  importTranslations("interleaving-widget"),
);
