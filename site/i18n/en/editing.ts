import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  copyLink: "Copy link",
  copied: "Link copied. It includes your settings and edits.",
  clipboardBlocked: (url: string) => `The browser blocked clipboard access. The link is ${url}`,
  linkTooLong: "Your edits are too long to fit in a link.",
  editReplaced: "This replaced your edit. The browser’s Back button restores it.",
  files: "Files",
  shortcuts:
    "Show type: Ctrl+I or hover. Go to definition: F12 or Ctrl+click. Rename: F2. Complete: Ctrl+Space. Format: Shift+Alt+F. Next problem: F8. Tab leaves the editor.",
  noTypeInfo: "No type information at this position.",
  symbols: {
    newName: "New name",
    rename: "Rename",
    noName: "There is no name at the cursor.",
    notParsed: "The file has a syntax error. Fix it first.",
    close: "Close",
  },
  noProblems: "No problems.",
  problemCount: (count: number) => (count === 1 ? "1 problem" : `${count} problems`),
  // The reasons why a share link was ignored.
  shareLinkErrors: {
    version: "This link comes from another version of the page and was ignored.",
    "too long": "This link is too long and was ignored.",
    malformed: "This link is malformed and was ignored.",
  },
};

export type EditingMessages = typeof messages;

export const editingMessages = withFallback(messages, importTranslations("editing"));
