import type { WorkbenchTab } from "./settings.ts";

/**
 * The data that the page embeds for the workbench, the in-browser demo of batch admission. It starts from two
 * published runs: `limits` uses the specification that only limits balances, and `parity` uses the one that adds the
 * parity policy.
 */
export type WorkbenchPlan = {
  readonly files: Readonly<Record<WorkbenchTab, FileReference>>;
  readonly limits: WorkbenchRun;
  readonly parity: WorkbenchRun;
};

type FileReference = {
  /** The path as it appears in the command. */
  readonly path: string;
  readonly url: string;
};

export type WorkbenchRun = {
  /** The sources in command-line order, which is also their order in the result. */
  readonly sources: readonly WorkbenchTab[];
  /** The location of the published result. */
  readonly output: FileReference;
};
