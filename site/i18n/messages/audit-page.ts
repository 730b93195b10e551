import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/audit-page.ts";
import { withFallback } from "../fallback.ts";

export const auditPageMessages = withFallback(messages, importTranslations("audit-page"));
