import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/audit.ts";
import { withFallback } from "../fallback.ts";

export type { AuditMessages } from "../en/audit.ts";

export const auditMessages = withFallback(messages, importTranslations("audit"));
