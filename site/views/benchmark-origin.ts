import type { BenchmarkReport } from "@receipts/formats/site/benchmark.ts";
import { formatMeasurement } from "@receipts/formats/site/benchmark-format.ts";
import type { Language } from "@receipts/formats/site/languages.ts";
import { benchmarkMessages } from "../i18n/en/benchmark.ts";
import { formatDate } from "../i18n/format.ts";

/** Returns the sentence that gives a report's version, date and machine. */
export function describeOrigin(
  { version, startedOn, finishedOn, machine }: BenchmarkReport,
  language: Language,
): string {
  const { origin, machineText, range } = benchmarkMessages[language];
  const firstDay = formatDate(startedOn.slice(0, 10), language);
  const lastDay = formatDate(finishedOn.slice(0, 10), language);
  const gigabytes = formatMeasurement(machine.memoryBytes / 1e9);
  return origin(
    version,
    firstDay === lastDay ? firstDay : range(firstDay, lastDay),
    machineText(machine.processor, String(machine.processors), gigabytes),
  );
}
