import type { OutputReader } from "../inputs/read-inputs.ts";
import type { Environment } from "../requirements.ts";

/** Everything about the machine that a result must not depend on. */
export type Surroundings = {
  readonly folderName: string;
  readonly zone: string;
  readonly locale: string;
  /** True for a second execution, which meets what a first one does not. */
  readonly isStrange: boolean;
  /** How to reach what the run requires, such as a server; nothing when left out. */
  readonly environment?: Environment;
  /** Whether a run with `child-processes` may execute without bubblewrap. */
  readonly isTrusted?: boolean;
  /** The folder that the materials' names are relative to; the project when left out. */
  readonly materialsFolder?: string;
  /** Provides the inputs that other runs write; they are in `materialsFolder` when it is left out. */
  readonly outputOf?: OutputReader;
};

/** Where a run goes on: `scratch` holds its files in `folder`, and in that is the command's `directory`. */
export type RunDirectories = {
  readonly scratch: string;
  readonly folder: string;
  readonly directory: string;
  readonly surroundings: Surroundings;
};

/** A command line and its environment. */
export type Command = {
  readonly file: string;
  readonly args: readonly string[];
  readonly environment: Environment;
};
