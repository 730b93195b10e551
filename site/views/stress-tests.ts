import { formatMeasurement } from "@receipts/formats/site/benchmark-format.ts";
import type {
  FaultCounts,
  FuzzCounts,
  MutationCounts,
} from "@receipts/formats/site/stress-tests.ts";
import type { StressTestMessages } from "../i18n/en/stress-tests.ts";

type StressTests = {
  readonly fuzz: FuzzCounts;
  readonly faults: FaultCounts;
  readonly mutation: MutationCounts;
  /** The mutation targets that have changed since they were measured. */
  readonly outdated: readonly string[];
};

/** Returns the sentences for each kind of stress test: its totals, its version, and what it covers. */
export function describeStressTests(
  tests: StressTests,
  messages: StressTestMessages,
): Readonly<Record<"fuzz" | "faults" | "mutation", readonly string[]>> {
  return {
    fuzz: describeFuzzing(tests.fuzz, messages.fuzz),
    faults: [describeFaults(tests.faults, messages.faults)],
    mutation: describeMutation(tests, messages.mutation),
  };
}

function describeFuzzing(
  { version, readers: parsers }: FuzzCounts,
  messages: StressTestMessages["fuzz"],
): readonly string[] {
  const summary = messages.summary({
    version,
    parsers: total(parsers, () => 1),
    inputs: total(parsers, ({ taken: accepted, refused: rejected }) => accepted + rejected),
    failing: total(parsers, ({ failure }) => (failure === null ? 0 : 1)),
  });
  return [summary, messages.names(parsers.map(({ name }) => name))];
}

/** Counts clock jumps (`clock`) and redeliveries (`post`) apart, because they interrupt no write. */
function describeFaults(
  { version, faults }: FaultCounts,
  messages: StressTestMessages["faults"],
): string {
  const countInjected = (isCounted: (fault: string) => boolean) =>
    total(faults, ({ fault, struck }) => (isCounted(fault) ? struck : 0));
  return messages.summary({
    version,
    groups: total(faults, ({ groups }) => groups),
    faults: countInjected((fault) => fault !== "clock" && fault !== "post"),
    jumps: countInjected((fault) => fault === "clock"),
    redeliveries: countInjected((fault) => fault === "post"),
    failing: total(faults, ({ failing }) => failing),
  });
}

function describeMutation(
  { mutation, outdated }: StressTests,
  messages: StressTestMessages["mutation"],
): readonly string[] {
  const getName = (target: string) => messages.names[target] ?? target;
  const unmeasured = Object.keys(messages.names).filter(
    (name) => !mutation.some(({ kernel: target }) => target === name),
  );
  const summary = messages.summary({
    targets: mutation.map(({ kernel: target, lines, version }) =>
      messages.target({ name: getName(target), lines: formatMeasurement(lines), version }),
    ),
    mutants: total(mutation, ({ faults: mutants }) => mutants),
    survived: total(mutation, ({ survived }) => survived),
  });
  return [
    ...(mutation.length > 0 ? [summary] : []),
    ...(outdated.length > 0 ? [messages.outdated(outdated.map(getName))] : []),
    ...(unmeasured.length > 0 ? [messages.unmeasured(unmeasured.map(getName))] : []),
  ];
}

function total<Row>(rows: readonly Row[], count: (row: Row) => number): string {
  return formatMeasurement(rows.reduce((sum, row) => sum + count(row), 0));
}
