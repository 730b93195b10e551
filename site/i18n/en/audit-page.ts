import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

/** The audit page's static text, which no script needs to download. */
const messages = {
  pageTitle: "Audit: verify every published result",
  title: ["Don’t trust the green light.", "Make it turn red."],
  description:
    "Change one character of a published result and watch your browser detect it. Then audit every file, and see how this page could still mislead you.",
  claim: "Change one character in any file on this site, and this page detects it.",
  invitation: "Try it on this one.",
  caveatsTitle: "Three ways this page could still mislead you",
  caveatServer: [
    "The server could forge a file and its digest together.",
    "On a page, the audit still compares each marked figure with its output. Only --execution with a trusted digest, or a signature, covers other text, or a mark that was removed or repointed. A forged input or output changes the manifest, so compare it with the one in a clone:",
  ],
  caveatPage: [
    "This page could lie about what it checked.",
    "Run the audit without it. The program is a single file and needs only Node:",
  ],
  caveatProgram: [
    "A program could be reproducibly wrong.",
    "A digest can’t detect that. Read the source, change the input and run it here:",
  ],
};

export type AuditPageMessages = typeof messages;

export const auditPageMessages = withFallback(messages, importTranslations("audit-page"));
