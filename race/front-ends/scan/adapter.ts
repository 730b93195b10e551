import type { DatabaseAddress } from "../../database/session.ts";
import type { Recording } from "./record.ts";

/** Makes tests that call the application in their own process send their requests to the scan. */
export type Adapter = {
  /** A file that marks a project which the adapter fits. */
  readonly projectFile: string;
  /** The tests that it supports, as a phrase for a message. */
  readonly supportedTests: string;
  /** What to check if it has passed no request on. */
  readonly advice: string;
  /** `port` is that of `$YICHUS_URL`. */
  readonly open: (address: DatabaseAddress, port: number) => Promise<OpenAdapter>;
};

export type OpenAdapter = {
  /** The variables that load the adapter into the scan command. */
  readonly env: NodeJS.ProcessEnv;
  /** Returns the variables that the scanned servers need, given the values of the setup. */
  readonly getServerEnv?: (values: ReadonlyMap<string, string>) => Record<string, string>;
  /** Called after the scan command has ended. */
  readonly finish: () => Promise<AdapterReport>;
  /** Compares the finished recording with what the tests saw. */
  readonly revise?: (recording: Recording) => Revision;
};

export type Revision = Pick<Recording, "requests" | "leftOut"> & Pick<AdapterReport, "notes">;

export type AdapterReport = {
  readonly notes: readonly string[];
  /** Whether a request that may have written was handled without reaching the scan. */
  readonly hasBypass: boolean;
};
