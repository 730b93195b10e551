import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

type Counts<Name extends string> = Readonly<Record<Name, string>>;

const messages = {
  title: "Latest counts",
  notAudited:
    "These counts depend on randomness and timing, so they are checked in and not audited.",
  fuzz: {
    title: "Fuzzing.",
    summary: ({ parsers, inputs, failing }: Counts<"parsers" | "inputs" | "failing">) =>
      `${parsers} parsers read ${inputs} damaged inputs, and ${failing} of the parsers failed.`,
  },
  faults: {
    title: "Fault injection.",
    summary: ({ injected, groups, failing }: Counts<"injected" | "groups" | "failing">) =>
      `${groups} simulated groups used the ledger during ${injected} faults, and ${failing} of the groups failed.`,
  },
  mutation: {
    title: "Mutation testing.",
    summary: ({
      targets,
      mutants,
      survived,
    }: Counts<"mutants" | "survived"> & { targets: readonly string[] }) =>
      `The tests missed ${survived} of ${mutants} small changes to these modules: ${targets.join(", ")}.`,
    outdated: (names: readonly string[]) =>
      `Sources or tests have changed since these counts were measured: ${names.join(", ")}.`,
    unmeasured: (names: readonly string[]) => `Not measured yet: ${names.join(", ")}.`,
    names: {
      money: "money",
      postings: "postings",
      verify: "verify",
      escrow: "escrow",
      search: "search",
      certificate: "certificate",
      manifest: "manifest comparison",
    } as Readonly<Record<string, string>>,
  },
};

export type StressTestMessages = typeof messages;

export const stressTestMessages = withFallback(messages, importTranslations("stress-tests"));
