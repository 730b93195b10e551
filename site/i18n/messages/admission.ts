import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/admission.ts";
import { withFallback } from "../fallback.ts";

export type { AdmissionMessages } from "../en/admission.ts";

export const admissionMessages = withFallback(messages, importTranslations("admission"));
