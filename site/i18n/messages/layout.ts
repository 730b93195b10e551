import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/layout.ts";
import { withFallback } from "../fallback.ts";

export type { LayoutMessages } from "../en/layout.ts";

/** The messages of the header, footer and navigation. */
export const layoutMessages = withFallback(messages, importTranslations("layout"));
