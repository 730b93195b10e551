import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

type Counts<Name extends string> = Readonly<Record<Name, string>>;

const messages = {
  title: "Latest counts",
  notAudited:
    "These counts depend on randomness and timing, so they are checked in and not audited.",
  fuzz: {
    title: "Fuzzing.",
    summary: ({
      version,
      parsers,
      inputs,
      failing,
    }: Counts<"version" | "parsers" | "inputs" | "failing">) =>
      `In version ${version}, ${parsers} parsers read ${inputs} damaged inputs, and ${failing} of the parsers failed.`,
    names: (names: readonly string[]) => `They were: ${names.join("; ")}.`,
  },
  faults: {
    title: "Fault injection.",
    summary: ({
      version,
      groups,
      faults,
      jumps,
      redeliveries,
      failing,
    }: Counts<"version" | "groups" | "faults" | "jumps" | "redeliveries" | "failing">) =>
      `In version ${version}, ${groups} simulated groups used the ledger during ${faults} failures of a client, a connection, the server or the disk, ${jumps} clock jumps, and ${redeliveries} repeated or early deliveries. Of these groups, ${failing} failed.`,
  },
  mutation: {
    title: "Mutation testing.",
    summary: ({
      targets,
      mutants,
      survived,
    }: Counts<"mutants" | "survived"> & { targets: readonly string[] }) =>
      `The tests missed ${survived} of ${mutants} small changes to these modules: ${targets.join(", ")}.`,
    target: ({ name, lines, version }: Counts<"name" | "lines" | "version">) =>
      `${name} (${lines} lines in version ${version})`,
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
