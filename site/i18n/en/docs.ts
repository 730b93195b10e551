import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  menu: "Documentation menu",
  neighbours: "Previous and next page",
  previous: "Previous",
  next: "Next",
  edit: "Edit this page",
  rendering: "See it rendered",
  markdown: "View as Markdown",
  generated: "This page is generated from the program’s source at build time.",
  untranslated: "This page has not been translated yet.",
  outdated: "The English page has changed since this translation was made.",
  readOriginal: "Read the English page",
  callouts: { warning: "Warning", note: "Note" },
};

export type DocsMessages = typeof messages;

/** The messages of the documentation layout. */
export const docsMessages = withFallback(messages, importTranslations("docs"));
