// The type declarations of the `receipts` package. They are written by hand, because generated ones would expose the
// engine's internals and depend on zod. tests/packages/engine-package.test.ts type-checks them against
// engine/index.ts.

type Outcome = {
  /**
   * `good`: identical to the accepted result. `bad`: differs from it. `fail`: did not finish as declared. `unknown`:
   * nothing has been accepted yet. `unavailable`: this machine lacks a requirement. `edited`: an input changed during
   * development.
   */
  readonly verdict: "good" | "bad" | "fail" | "unknown" | "unavailable" | "edited";
  /** Absent when no process was started. */
  readonly exitCode?: number;
  /** True when a cached result was used. */
  readonly isReused?: boolean;
};

/** The result of `refresh`. Pass it to `publishInto` unchanged. */
export type Rerun = {
  /** One entry for each run in the manifest. */
  readonly runs: readonly (Outcome & { readonly id: string })[];
  /** @deprecated Use `runs`, whose entries have `id` in place of `row.id`. */
  readonly judged: readonly (Outcome & { readonly row: { readonly id: string } })[];
  // The other fields are internal.
  readonly executions: unknown;
  readonly unavailable: unknown;
  readonly report: unknown;
  readonly before: unknown;
  readonly after: unknown;
};

/** The size of the published site. */
export type Published = { readonly files: number; readonly bytes: number };

/** A result differs from the accepted one. The message names the run, the difference and the fix. */
export declare class ResultMismatchError extends Error {}

/** @deprecated Use `ResultMismatchError`. */
export declare const NotGood: typeof ResultMismatchError;
/** @deprecated Use `ResultMismatchError`. */
export type NotGood = ResultMismatchError;

/**
 * Executes the runs whose inputs, program or tools have changed, and stores their outputs. Executes every run in CI
 * and in a deploy. Throws `ResultMismatchError` when a result differs from the accepted one.
 */
export declare function refresh(options: {
  /** Execute every run, even if its result is cached. */
  readonly all?: boolean;
  /** Reports a run that lacks a withheld input as `unavailable` and uses its accepted result, instead of throwing. */
  readonly allowUnavailable?: boolean;
  /** Receives each line of the report. */
  readonly log?: (line: string) => void;
  /** @deprecated Use `log`. */
  readonly tell?: (line: string) => void;
}): Promise<Rerun>;

/**
 * Selects the project that contains `directory`, instead of the one that contains the working directory. Returns the
 * project's absolute path, and the relative path of its latest outputs.
 */
export declare function openProject(directory: string): {
  readonly root: string;
  readonly artifacts: string;
};

/** Returns whether cached results may be used with these environment variables. */
export declare function mayReuse(environment: Record<string, string | undefined>): boolean;

/**
 * Writes the manifest, all inputs and outputs, `audit.mjs` and the digest of every file into a built site. Throws if
 * the site shows an old result or has a copy of a withheld file.
 */
export declare function publishInto(
  folder: string,
  rerun: Rerun,
  options: {
    /** The time when the build started, which `execution.json` records. */
    readonly startedOn: Date;
    /** The directory of the site that gets these files, such as `receipts`. Default: the previous one, or the top. */
    readonly path?: string;
    /** Receives each warning. Default: standard error. */
    readonly warn?: (line: string) => void;
  },
): Promise<Published>;
