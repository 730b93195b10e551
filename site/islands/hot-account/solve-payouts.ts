import {
  formatPayoutBatch,
  type PayoutOutcome,
  type PayoutSettings,
  toBatchOutcomes,
} from "../../views/hot-account/payouts.ts";
import { createCommandRunner } from "../rerun/run-in-worker.ts";
import { fetchText } from "../widget/load.ts";

/** The command and the inputs of the run behind the figure. */
export type PayoutCommand = {
  readonly args: readonly string[];
  readonly inputs: readonly { readonly name: string; readonly url: string }[];
};

/** A slower answer, including the solver's download, is reported as a timeout. */
const answerMillisecondsMax = 60_000;

/** Fetches the run's inputs, and returns a function that repeats its command in a worker with another batch. */
export async function openPayoutSolver({
  args,
  inputs,
}: PayoutCommand): Promise<(settings: PayoutSettings) => Promise<readonly PayoutOutcome[]>> {
  const batchName = args[args.indexOf("--batch") + 1] ?? "";
  const fixedFiles = await Promise.all(
    inputs
      .filter(({ name }) => name !== batchName)
      .map(async ({ name, url }) => ({ name, text: await fetchText(url) })),
  );
  const { run } = createCommandRunner();
  const { signal } = new AbortController();
  return async (settings) => {
    const files = [...fixedFiles, { name: batchName, text: formatPayoutBatch(settings) }];
    const options = { signal, limitMilliseconds: answerMillisecondsMax };
    const result = await run("solver", { args, files }, options);
    const [admission] = result.files;
    if (admission === undefined) throw new Error(result.stderr);
    return toBatchOutcomes(JSON.parse(admission.text));
  };
}
