import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

/** Progress messages, by the name of the stage. */
const stages: Readonly<Record<string, string>> = {
  fetching: "Fetching the inputs and the published result…",
  comparing: "Comparing bytes…",
  loading: "Loading PostgreSQL for this browser…",
  migrating: "Migrating the database…",
  compile: "Compiling the sources…",
  read: "Reading the batch…",
  decide: "Deciding…",
  replay: "Replaying through the handlers…",
  unfold: "Splitting the programs into steps…",
  explore: "Exploring the interleavings…",
  judge: "Checking the properties…",
  test: "Running the tests…",
  result: "Writing the result…",
};

const messages = {
  runWithSolver: (kilobytes: number) => `Run it here (downloads yichus, up to ${kilobytes} kB)`,
  runWithDatabase: (size: string) => `Run it here (downloads PostgreSQL, ${size})`,
  runAgain: "Run it again",
  running: "Running the same program in this browser…",
  stage: stages,
  // The verdicts: `good` if the rerun reproduces the published output, and `bad` if it differs.
  good: "reproduced",
  // Replaces `good` for the served files, which are compared but not rerun.
  filesMatch: "match",
  bad: "different",
  unknown: "unknown",
  outputMatches: (name: string, bytes: number) =>
    `The output matches the published ${name} byte for byte (${bytes} bytes).`,
  outputDiffers: (name: string, offset: number) =>
    `The output differs from the published ${name}, starting at byte ${offset}.`,
  differenceAt: (pointer: string, before: string, after: string) =>
    `At ${pointer === "" ? "the root" : pointer}: published ${before}, here ${after}.`,
  absent: "nothing",
  published: "published",
  local: "here",
  digest: "SHA-256",
  downloadPublished: (name: string) => `Download the published ${name}`,
  downloadLocal: (name: string) => `Download this browser’s ${name}`,
  servedFilesMatch: (files: number) =>
    `All ${files} files that this host serves for the run match the build.`,
  servedFileDiffers: (name: string) =>
    `The ${name} that this host serves does not match the build.`,
  built: "built",
  exitCodeDiffers: (expected: number, actual: number) =>
    `The exit code was ${actual} here, but ${expected} in the published run.`,
  notWritten: (name: string) => `The rerun did not produce ${name}.`,
  tookTooLong: (seconds: number) =>
    `Timed out after ${seconds} seconds, so there is no verdict. Try again, or run the command above on your machine.`,
  stopped: "Stopped before the run finished, so there is no verdict.",
  // Shown if the program itself fails to run.
  broken: (message: string) => `The program could not run, so there is no verdict: ${message}`,
  fetchFailed: (message: string) =>
    `The files could not be fetched, so there is no verdict: ${message}`,
  insecure: (reason: string) => `${reason} There is no verdict.`,
};

export type RerunMessages = typeof messages;

export const rerunMessages = withFallback(messages, importTranslations("rerun"));
