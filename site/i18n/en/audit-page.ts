import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

/** The audit page's static text, which no script needs to download. */
const messages = {
  pageTitle: "Audit: verify the published results",
  title: ["Don’t trust the green light.", "Make it turn red."],
  description:
    "Change one character of a published result and watch your browser detect it. Then audit the files, rerun the programs and rebuild the pages.",
  claim: "Change one character in any result on this site, and this page detects it.",
  invitation: "Try it on this one.",
};

export type AuditPageMessages = typeof messages;

export const auditPageMessages = withFallback(messages, importTranslations("audit-page"));
