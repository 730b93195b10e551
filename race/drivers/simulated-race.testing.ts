// Applies the default rule to runs that are built in memory, for the tests of rules that only compare values.
// Two calls share a table with one row. In the race, both read the row before either writes it.

import { listPermutations } from "../common/permutations.ts";
import type { Violation } from "../common/violation.ts";
import type { SuccessResponse } from "../database/session.ts";
import { readConflictOptions } from "../front-ends/functions/conflict-options.ts";
import type { RaceOptions } from "../front-ends/functions/types.ts";
import { serialRule } from "../result/race-result.ts";
import type { RaceDatabaseState } from "../scheduler/database-state.ts";
import type { ExecutedStep } from "../scheduler/executed-step.ts";
import type { CallOutcome } from "../scheduler/participant.ts";
import type { ExecutedInterleaving } from "../scheduler/run-interleaving.ts";
import { createVaryingValues } from "../scheduler/varying.ts";
import { judgeRun, mayPass } from "./serial.ts";
import type { SerialOptions } from "./serial-options.ts";
import { cacheSerialRuns, createSerialRunner, type SerialRun } from "./serial-runs.ts";

/** A call's access to the column `slots.holder`. Each function is one statement. */
export type Slot = {
  /** The value that the call's first statement has read. */
  readonly seen: string;
  readonly read: () => string;
  /** Updates the row. Without a value, the update keeps the current one. */
  readonly save: (value?: string) => void;
  /** Updates the row if it still has the value `seen`, and returns whether it has done so. */
  readonly saveIfUnchanged: (value: string) => boolean;
};

export type SimulatedCall = (slot: Slot, name: string) => unknown;

export type SimulationOptions = Partial<SerialOptions> & { readonly initial?: string };

type Response = Partial<SuccessResponse> & { readonly done: string };

const names = ["ana", "ben"];
const table = { name: "slots", oid: 1, columns: ["holder"], numbers: [1], primaryKey: [] };

/** Races a call as ana and ben, who writes last. The calls are functions, unless the options can read a reply. */
export async function simulateRace(
  call: SimulatedCall,
  { initial = "free", ...overrides }: SimulationOptions = {},
): Promise<Violation | undefined> {
  const dbState = createDatabaseState(initial);
  const areFunctions = overrides.readReply === undefined;
  const options: SerialOptions = {
    ...{ dbState, areFunctions, comparesReturns: areFunctions, level: "read committed" },
    ...{ varying: createVaryingValues(), coverage: {}, ignoredOids: new Set() },
    calls: names.map((name) => ({ name, run: async () => undefined })),
    ...(areFunctions && declareConflicts([])),
    ...overrides,
  };
  const runner = createSerialRunner(options);
  const run = async (order: readonly number[], isRace = false) => {
    const executed = execute(call, initial, order, isRace);
    const tables = executed.committed.at(-1) ?? dbState.initial;
    return { ...(await runner.finish(executed)), tables };
  };
  const baseline = cacheSerialRuns(async (callIndexes) => {
    const runs: SerialRun[] = [];
    for (const order of listPermutations(callIndexes)) {
      const first = await run(order);
      runner.learn(first, await run(order));
      runs.push({ ...first, order, shifted: undefined });
    }
    return runs;
  });
  const finding = await judgeRun(await run([0, 1], true), { ...options, ...runner, baseline });
  return finding?.violation;
}

/** Returns whether a race that is not strict passes with this violation. */
export function isPassing(violation: Violation | undefined): boolean {
  return mayPass(violation && { ...serialRule, violation });
}

/** Returns the options of a race with the option `conflicts`. */
export function declareConflicts(conflicts: RaceOptions["conflicts"]): SimulationOptions {
  return readConflictOptions({ conflicts } as RaceOptions);
}

/** Returns the harm of a violation and its differences from the closest serial order, or "none". */
export function formatViolation(violation: Violation | undefined): string {
  if (violation === undefined) return "none";
  return `${violation.harm}: ${violation.closest?.differences.map(({ text }) => text).join("; ")}`;
}

/** Throws a value if it is an error, and returns any other. */
export function returnOrThrow(value: unknown): unknown {
  if (value instanceof Error) throw value;
  return value;
}

function createDatabaseState(holder: string): RaceDatabaseState {
  const code = { functions: new Map() };
  const schema = { tables: [table], idDomains: [], textKeys: new Map(), code };
  const initial = [[[holder]]];
  const state = { schema, initial, loops: [], readTables: async () => initial };
  return state as unknown as RaceDatabaseState;
}

function execute(
  call: SimulatedCall,
  initial: string,
  order: readonly number[],
  isRace: boolean,
): ExecutedInterleaving {
  const { steps, committed, openSlot } = createTable(initial);
  // A call that an order leaves out returns at once.
  const ended: CallOutcome[] = names.map(() => ({ ok: true, value: undefined }));
  const earlySlots = isRace ? order.map(openSlot) : [];
  for (const [position, index] of order.entries()) {
    const slot = earlySlots[position] ?? openSlot(index);
    try {
      ended[index] = { ok: true, value: call(slot, names[index] ?? "") };
    } catch (error) {
      ended[index] = { ok: false, error };
    }
  }
  return { enabled: [true, true], steps, committed, ended, stuckMessages: [], wasPoolFull: false };
}

/** Creates the table of one run. `openSlot` sends the first query of a call. */
function createTable(initial: string) {
  let holder = initial;
  const steps: ExecutedStep[] = [];
  const committed: string[][][][] = [];
  const send = (index: number, text: string, response: Response, value = holder) => {
    const [before, after] = [[[[holder]]], [[[value]]]];
    holder = value;
    committed.push(after);
    steps.push({
      participantIndex: index,
      statement: { begin: undefined, text, parameters: [] },
      responses: [[index, { columns: undefined, rows: [], ...response }]],
      enabled: [],
      observation: { committed: { before, after } } as unknown as ExecutedStep["observation"],
    });
  };
  const openSlot = (index: number): Slot => {
    const read = () => {
      const columns = [{ name: "holder", table: table.oid, number: 1 }];
      send(index, "select holder from slots", { done: "SELECT 1", columns, rows: [[holder]] });
      return holder;
    };
    const seen = read();
    return {
      seen,
      read,
      save: (value) => send(index, "update slots set holder = $1", { done: "UPDATE 1" }, value),
      saveIfUnchanged: (value) => {
        const matches = holder === seen;
        const text = "update slots set holder = $1 where holder = $2";
        send(index, text, { done: `UPDATE ${Number(matches)}` }, matches ? value : holder);
        return matches;
      },
    };
  };
  return { steps, committed, openSlot };
}
