import type { Database } from "../../ledger/store/database.ts";
import type { Fault } from "../../ledger/testing/fault.ts";
import type { runSimulatedClients } from "../../ledger/testing/simulated-clients.ts";

/** A database server on which a fault can be injected, and a connection to it. */
export type FaultEnvironment = {
  readonly database: Database;
  /** Creates the fault, initially inactive, for one simulated expense group. */
  readonly createFault: () => Fault;
  /**
   * Returns the function that runs the simulated clients for a seed. Only needed if the clients run in another
   * process.
   */
  readonly createWorkload?: (seed: string) => typeof runSimulatedClients;
  readonly close: () => Promise<void>;
};

/** Thrown when a fault cannot be injected on this machine. The message is shown to the user. */
export class UnsupportedFaultError extends Error {}
