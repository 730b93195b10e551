import { accessibilityWords } from "../i18n/accessibility-words.ts";
import { defineWidget, pageLanguage } from "./widget/define.ts";
import { element, say } from "./widget/elements.ts";
import { fetchText } from "./widget/load.ts";

// The report is generated from the built pages, so this page has to fetch it.

type Report = {
  readonly axe: string;
  readonly pages: readonly {
    readonly passes: number;
    readonly violations: readonly unknown[];
    readonly undecided: readonly string[];
  }[];
};

const words = accessibilityWords[pageLanguage];

defineWidget(
  "accessibility-report",
  (host) => void show(host).catch(() => say(host, words.absent)),
);

async function show(host: HTMLElement): Promise<void> {
  const { report: href = "", execution = "" } = host.dataset;
  // Not every build makes a report, so look in the list of published files first.
  const { files }: { files: { name: string }[] } = JSON.parse(await fetchText(execution));
  if (!files.some(({ name }) => href.endsWith(`/${name}`))) return say(host, words.absent);
  say(host, ...summary(JSON.parse(await fetchText(href))), element("a", { href }, words.file));
}

function summary({ axe, pages }: Report): readonly string[] {
  const sum = (count: (page: Report["pages"][number]) => number) =>
    String(pages.reduce((total, page) => total + count(page), 0));
  const undecided = [...new Set(pages.flatMap((page) => page.undecided))].sort();
  const told = words.summary(
    String(pages.length),
    sum(({ passes }) => passes),
    sum(({ violations }) => violations.length),
    axe,
  );
  return undecided.length === 0 ? [told] : [told, `${words.undecided} ${undecided.join(", ")}`];
}
