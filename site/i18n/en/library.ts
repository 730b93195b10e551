import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  title: "The Bosatsu library",
  description: "The types and functions that each library package exports.",
  lede: "Any Bosatsu program can import these packages. The pages are generated from source comments by the command shown here.",
  ownPackages: "The same command documents your own packages:",
  types: "Types",
  values: "Values",
  packageDescription: (name: string) => `The types and functions exported by ${name}.`,
};

export type LibraryMessages = typeof messages;

export const libraryMessages = withFallback(messages, importTranslations("library"));
