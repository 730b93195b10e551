import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  title: "Accessibility",
  description:
    "Keyboard, screen reader and no-JavaScript support on this site, how it is tested, and known gaps.",
  lede: "This site works with a screen reader, with a keyboard, at any zoom level and without JavaScript.",
  featuresTitle: "Supported features",
  features: [
    "Every result, source file and diagram is readable without JavaScript. Only running programs requires it.",
    "Every control works from the keyboard, in page order. Screen readers announce program results.",
    "Each verdict has a label and a shape as well as a colour.",
    "Each diagram has a description and a table with the same data.",
    "Text reflows down to 320 pixels and at 200% zoom. Only code and tables scroll horizontally.",
    "The theme follows your system setting, and you can override it. Animations respect the reduced-motion preference.",
    "Every page declares its language, as does every passage in another language.",
  ],
  automatedChecksTitle: "Automated checks",
  automatedChecks:
    "Before each deploy, axe checks one page of each type in both languages and both themes. Any violation blocks the deploy. The latest report:",
  downloadReport: "Download the report",
  noReport: "No report was published with this build.",
  needsScript: "The summary requires JavaScript. The report is also available as a file:",
  summary: (pages: string, passes: string, violations: string, version: string) =>
    `axe ${version} checked ${pages} pages: ${passes} rules passed, ${violations} violated.`,
  needsReview: "Needs manual review:",
  weightTitle: "Page weight",
  weight:
    "The table shows the initial download for one page of each type, in compressed kilobytes. The build fails if a page exceeds its budget.",
  weightTable: {
    caption: "One page of each type",
    page: "Page",
    reading: "HTML and CSS",
    scripts: "JavaScript",
    fonts: "Fonts",
    requests: "Requests",
    budget: "budget",
    component: "Component",
    onDemandTitle: "Loaded on demand",
    partNames: {
      solver: "solver, for in-browser runs",
      "language for the editor": "compiler, for the editor",
      editor: "editor",
      "names in the editor": "completion and rename, for the editor",
      race: "race player",
      database: "PostgreSQL, with an initialized cluster",
    },
  },
  weightUnavailable: "The table could not be loaded. It is also available as a file:",
  knownGapsTitle: "Known gaps",
  knownGaps: [
    "Automated tools find only some problems. No regular screen reader user has tested this site yet.",
    "axe runs in Chromium only.",
    "Source code is hard to follow with a screen reader. Each excerpt is also available as a plain file.",
  ],
};

export type AccessibilityMessages = typeof messages;

export const accessibilityMessages = withFallback(messages, importTranslations("accessibility"));
