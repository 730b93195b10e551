import { sha256OfText } from "@receipts/formats/text/digest.ts";
import type { RerunTools } from "../rerun/rerun.ts";
import type { RerunPlan } from "../rerun/rerun-plan.ts";
import { runInWorker } from "../rerun/run-in-worker.ts";
import { type Drafts, textOf } from "./demo.ts";

/** What the checker gave for the texts as they are. */
export type DraftsAnswer = {
  /** The result's text; `undefined` when nothing could be run. */
  readonly result: string | undefined;
  /** Whether the result is, byte for byte, what was deployed. */
  readonly isDeployed: boolean;
  /** Errors, or else lints, each with its place. */
  readonly problems: string;
};

/** Runs the command of the plan over the texts. Rejects with `NoAnswer`. */
export async function runDrafts(
  { args, inputs, products }: RerunPlan,
  drafts: Drafts,
  tools: RerunTools,
): Promise<DraftsAnswer> {
  // In edited sources, lints such as an unused import only warn.
  const lenient = drafts.edited.size > 0 ? ["--warn"] : [];
  const files = inputs.map(({ name }) => ({ name, text: textOf(drafts, name) }));
  const request = { args: [...args, ...lenient], files };
  const { stderr, files: written } = await runInWorker("solver", request, tools);
  const product = products.find(({ name }) => written.some((file) => file.name === name));
  const result = written.find(({ name }) => name === product?.name)?.text;
  const isDeployed = result !== undefined && (await sha256OfText(result)) === product?.sha256;
  return { result, isDeployed, problems: stderr };
}
