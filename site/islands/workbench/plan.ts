import type { WorkbenchTab } from "./settings.ts";

/**
 * The data that the page embeds for the two published runs that the workbench starts from: `limits` uses the spec with
 * limits only, and `parity` uses the spec with the parity policy.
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
  /** The location of the deployed result. */
  readonly product: FileReference;
};
