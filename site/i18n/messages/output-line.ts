import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/output-line.ts";
import { withFallback } from "../fallback.ts";

/** The messages of the popover that shows the output line behind a number. */
export const outputLineMessages = withFallback(messages, importTranslations("output-line"));
