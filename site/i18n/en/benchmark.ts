import type { BenchmarkSubject, UnavailableMeasurement } from "@receipts/formats/site/benchmark.ts";
import type { Language } from "@receipts/formats/site/languages.ts";
import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

type SubjectLabels = Readonly<Record<BenchmarkSubject, string>>;

type ReasonLabels = Readonly<Record<UnavailableMeasurement["why"], string>>;

const messages = {
  title: "Benchmarks",
  description:
    "How the solver, the race checker, the ledger and this site compare with other tools.",
  lede: "The speed of each program compared with an alternative, including where it loses.",
  recorded: "recorded",
  recordedNote:
    "These results were measured at earlier commits. No deploy reruns them, so you have only our word for them.",
  notAudited:
    "These results were measured before the site was built. Timings are not reproducible, so the audit does not cover them.",
  auditLink: "See what the audit covers",
  downloadResults: "Download the results",
  downloadNote:
    "The file has every result of this page, but its date, machine and commit do not apply to those of admission on PostgreSQL.",
  recordedRunFacts:
    "The results for “JSON rules with history” beside one SQL statement per transfer are those of the admission article. They were measured separately, by the same method, in the recorded run",
  postgresFacts: "The other results of `yichus/postgres`:",
  otherFacts: "All other results:",
  facts: {
    measuredOn: "Measured on",
    machine: "Machine",
    machineText: (processor: string, processors: string, gigabytes: string) =>
      `${processor}, ${processors} cores, ${gigabytes} GB`,
    system: "System",
    programs: "Node and PostgreSQL",
    noServer: "no PostgreSQL",
    load: "Load average",
    loadText: (before: string, after: string) => `${before} before, ${after} after`,
    commit: "Commit",
    commitWithChanges: (sha: string) =>
      `${sha}, with uncommitted changes or results of earlier commits`,
  },
  admissionChart: {
    intro:
      "`yichus/postgres` commits transfers in batches. The chart compares it with one hand-tuned SQL statement per transfer, in a workload that suits batching: every transfer succeeds, and only appends history rows. The bars below it show harder workloads.",
    title:
      "Throughput of `yichus/postgres`. A transfer is in flight from when it is sent until it commits.",
    along: "transfers in flight",
    lines: {
      "history-hot": "hot account: it receives 90% of transfers",
      "history-uniform": "uniform accounts: evenly spread",
    },
  },
  admissionBars: {
    intro:
      "Plain SQL is faster when few transfers arrive at once, when some of them fail with a database error, or while a row stays locked. The bars include our worst throughput and latency beside it, and our worst throughput beside a hand-written batch.",
    caveats: [
      "The workloads with deferrals, failures or a locked row have uniform accounts. Their throughput counts every answer, including a rejection.",
      "A shared limit reads other rows, such as the balances of a family of accounts. Its SQL baseline takes fewer locks than safety requires, so concurrent transfers could break the limit.",
      "The hand-written batch has a single caller, stores only ids, and fails as a whole if one transfer fails.",
      "One admitter uses one PostgreSQL server process, but separate statements can use every core. A server with more cores than ours therefore favours plain SQL where no row is hot.",
    ],
  },
  models: "The Promela models for SPIN:",
  rounds: (count: number) => (count === 1 ? "measured once" : `${count} rounds`),
  methodTitle: "Method",
  methodDetails: "Rounds, ratios and the machine",
  method: [
    "Each result is measured in the same rounds as its baseline, so a slow machine affects both. With several rounds, the value is the median, and the range under the ratio is the interquartile range.",
    "The ratio is computed round by round, so it can differ from the ratio of the two medians. “2× faster” means twice the throughput or half the time, and “2× slower” means the reverse.",
    "Single-threaded work is measured in CPU time, and multi-process work in wall-clock time.",
  ],
  rerunTitle: "Run the benchmarks",
  rerunHelp:
    "Run these commands in a clone of the repository, on an otherwise idle machine. With `--compare`, the command reports regressions and exits with an error.",
  contributorsNote:
    "For each baseline’s setup, and the results of fuzzing, fault injection and mutation testing, see",
  contributorsLink: "How benchmarks are measured",
  columns: {
    figure: "Benchmark",
    measured: "Measured",
    reference: "Baseline",
    ratio: "Ratio",
  },
  baselinePrefix: "baseline: ",
  linkTo: (id: string) => `Link to ${id}`,
  range: (low: string, high: string) => `${low} to ${high}`,
  unavailable: "not measured",
  absenceReasons: {
    "no-pgledger": "PGLEDGER was not set to a pgledger checkout",
    "no-server": "PostgreSQL was not installed",
    "no-isolationtester": "isolationtester was not installed",
    "no-pgbench": "pgbench was not installed",
    "no-browser": "no browser was installed",
    "no-spin": "SPIN or a C compiler was not installed",
    "no-dvc": "DVC was not installed",
    quick: "skipped by --quick",
    failed: "the measurement failed",
  } satisfies ReasonLabels,
  subjects: {
    language: "Bosatsu",
    admission: "Batch admission",
    interleaving: "Races and interleavings",
    ledger: "Ledger",
    manifest: "Reruns",
    site: "This site",
  } satisfies SubjectLabels,
  notes: {
    language:
      "Bosatsu programs run as JavaScript closures, without code generation. Their baseline is the same algorithm in plain TypeScript.",
    admission:
      "The solver parses a batch, decides it, explains each deferral and replays the result. The greedy baseline is a lower bound: it starts from parsed numbers, and neither explains nor replays.",
    interleaving:
      "Models are compared with SPIN on an equivalent Promela model, and races with PostgreSQL's isolationtester. SPIN runs without partial-order reduction and with its default hash table; a smaller table makes it faster on small models.",
    ledger:
      "Each append is one function call to a PostgreSQL server with durable commits. evenly and pgledger write to the same number of groups of accounts, and two writes wait for each other only if they choose the same group.",
    manifest: "Each run starts in an empty directory, and its outputs are compared byte for byte.",
    site: "Measured in a fresh clone.",
  } satisfies SubjectLabels,
  curve: {
    describe: (xAxisLabel: string, lines: readonly string[]) =>
      `Both axes are logarithmic. Horizontal axis: ${xAxisLabel}. ${lines.join(" ")}`,
    line: (name: string, from: string, to: string) => `${name}: from ${from} to ${to}.`,
    aboveBaseline: "faster",
    belowBaseline: "slower",
    asTable: "View as a table",
  },
  times: (factor: string) => `${factor}×`,
  faster: (ratio: string) => `${ratio} faster`,
  slower: (ratio: string) => `${ratio} slower`,
  equal: "equal",
  smaller: (ratio: string) => `${ratio} smaller`,
  larger: (ratio: string) => `${ratio} larger`,
  allResults: (subject: string) => `${subject}: all results`,
  baselineNote:
    "Each bar compares a program with another way to do the same work. The tables also have baselines that are not alternatives: a lower bound, such as an empty process, or the same program on a smaller input. Those ratios show overhead or growth.",
  /** Translations of the units in the results. Other units are shown unchanged. */
  unitNames: {} as Readonly<Record<string, string>>,
};

export type BenchmarkMessages = typeof messages;

export const benchmarkMessages = withFallback(messages, importTranslations("benchmark"));

/** Translates a unit. */
export function translateUnit(unit: string, language: Language): string {
  return benchmarkMessages[language].unitNames[unit] ?? unit;
}
