import { site } from "../../../content/site.ts";
import type { RunTally } from "../../data/run-tally.ts";
import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  siteName: site.name,
  skipToContent: "Skip to content",
  oldBrowser: "The interactive parts of this page need a newer browser, such as Safari 17.4.",
  siteNavigation: "Site",
  home: "Home",
  docs: "Docs",
  blog: "Blog",
  demos: "Demos",
  benchmarks: "Benchmarks",
  notes: "Concepts",
  audit: "Audit",
  search: "Search",
  repository: "Repository",
  runs: "Runs",
  engineering: "Engineering",
  breadcrumb: "Breadcrumb",
  contents: "On this page",
  searchShortcut: "Press / or Ctrl+K",
  theme: { toLight: "Switch to the light theme", toDark: "Switch to the dark theme" },
  // `good` is the number of reproduced runs, and `mark` is the overall verdict.
  runSummary: ({ all, good, notRun, recorded, mark }: RunTally) =>
    [
      ...(mark === "unavailable" ? [] : [`${all} ${all === 1 ? "run" : "runs"}`]),
      `${good} reproduced`,
      ...(recorded > 0 ? [`${recorded} recorded`] : []),
      ...(notRun > 0 ? [`${notRun} not run`] : []),
    ].join(", "),
  readingTime: (minutes: number) => `${minutes} min read`,
  byline: (authors: readonly string[]) => `By ${authors.join(", ")}`,
  /** Precedes the date of a post's last revision. */
  updated: "Updated ",
  footer:
    "A number with a dotted underline links to the program output that it comes from. Those marked ◆ are recorded: they were measured once. The others were reproduced for this build.",
  footerNotRun:
    "A number with a dotted underline links to the program output that it comes from. Those marked ◆ are recorded: they were measured once. Some other runs were not executed for this build, and show their accepted results.",
  sentenceSeparator: " ",
  footerExceptions:
    "A deploy does not rerun benchmarks, load tests, or fuzzing, fault and mutation counts.",
  footerRepository: "Source repository",
  footerManifest: "Manifest",
  footerChecksums: "Checksums",
  previousPost: "Previous",
  nextPost: "Next",
  notFound: "Page not found",
  notFoundHelp: "The page may have moved, or the link may contain a typo.",
};

export type LayoutMessages = typeof messages;

/** The messages of the header, footer and navigation. */
export const layoutMessages = withFallback(messages, importTranslations("layout"));
