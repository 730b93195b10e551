import type { RanOrder } from "../run/run-order.ts";
import type { Call } from "../run/side.ts";
import type { World, WorldOptions } from "../run/world.ts";
import type { ConstantTables } from "./constant-tables.ts";
import type { Pace, Work } from "./proxied-call.ts";
import type { Stray, Switchboard } from "./switchboard.ts";

export type Between = {
  readonly world: World;
  /** The names of the calls that the last order left running. */
  readonly unfinished: readonly string[];
  readonly reset: () => Promise<void>;
};

export type ProxiedOptions = Pick<WorldOptions, "logs"> & {
  readonly works: readonly Work[];
  /** How long the idle application is watched before the race. Late work is awaited twice as long. */
  readonly watchMs: number;
  /** Whether each call has its own memory, so that nothing is lost when a query takes no turn. */
  readonly areSeparate: boolean;
  /** Called before every order. The application's statements pass in the meantime. */
  readonly before: (between: Between) => unknown;
  /** Whether `before` ends the application's processes, so that their late work has to be awaited first. */
  readonly restarts?: boolean;
  /** Returns the error for a call that sent no statement. */
  readonly silent: (who: number, ran: RanOrder) => string;
  /** Tells the user how to reset state outside the database. */
  readonly resetHint: string;
};

/** The state of a race through the proxy. It is kept when the race starts over. */
export type Racing = {
  readonly board: Switchboard;
  readonly world: World;
  readonly options: ProxiedOptions;
  readonly calls: readonly Call[];
  /** To be called before every order. */
  readonly before: () => Promise<void>;
  readonly pace: Pace;
  readonly constants: ConstantTables;
  /** The statements of the idle application. */
  readonly idle: readonly string[];
  /** Whether queries of constant tables take no turn. */
  hidesConstants: boolean;
  /** The stray statement that was tolerated because it reads only such tables. */
  excused: Stray | undefined;
  /** The statement after which every step waits for silence. */
  stray: Stray | undefined;
  /** The same serial order, cold and warm; `undefined` before the warm-up. */
  warmUp: readonly [RanOrder, RanOrder] | undefined;
};

/** Makes the race start over, because the calls do something that the warm-up did not show. */
export class StartOver extends Error {}
