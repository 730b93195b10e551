import type { RaceEnd, RaceLevel } from "@receipts/formats/solver/race.ts";
import { exploreClasses, Surprise } from "./explore/classes.ts";
import { exploreEach } from "./explore/each-order.ts";
import { type Comparer, type Explored, type Graph, hasBroken, type Run } from "./explore/graph.ts";
import { columnKey, compareTurns, hasMore, hasParts, type Varying } from "./explore/varying.ts";
import { earlyReportRuns } from "./limits.ts";
import { Undecided } from "./problem.ts";
import { type RanOrder, runOrder, type TakenTurn } from "./run/run-order.ts";
import type { Call, Ended } from "./run/side.ts";
import { implicitAnswer, implicitText } from "./run/take-turn.ts";
import type { World } from "./run/world.ts";
import { sqlStateOf } from "./sql-state.ts";

/** Returns the indexes of the rules that an order breaks. */
export type Judge = (ran: RanOrder) => Promise<readonly number[]>;

export type LevelOptions = {
  readonly level: RaceLevel["level"];
  readonly judge: Judge;
  /** Collects the values that vary between runs. */
  readonly varying: Varying;
  /** Runs every order with the simple explorer that tests compare the reduction with. */
  readonly isEach?: boolean;
  /** Whether the calls are known to depend on each other outside the database, so that no order may be skipped. */
  readonly sharesMemory?: boolean;
  readonly runsMax: number;
  /** Whether to stop at the first order that is broken. */
  readonly stopsAtFirst?: boolean | undefined;
  /** How many connections all calls may have at a time. */
  readonly connectionsMax?: number;
  /** Called with the reasons when calls wait for ever. */
  readonly onStuck?: (why: readonly string[]) => void;
  /** Called when an order contradicts the reduction, before that is dropped. */
  readonly onSurprise?: () => void;
  /** Returns the HTTP status or the exit code of a call, for the result. */
  readonly statusOf?: (ended: Ended) => string;
  /** Called before every order. */
  readonly before?: (() => unknown) | undefined;
  /** Called after every order. */
  readonly onRun?: (runs: number) => void;
  /** Called once with the orders so far, when one is broken and the exploration goes on. */
  readonly onViolation?: ((found: Explored) => void) | undefined;
};

/** The orders of one isolation level. */
export type ExploredLevel = Explored & {
  /** The second pass, in which an autocommit write and its commit are separate turns. */
  readonly overlap?: Explored | undefined;
  /** What the reader of the verdict should know. */
  readonly notes?: readonly string[] | undefined;
};

/** What the passes over one level have seen. */
type Progress = {
  runs: number;
  hasAutocommit: boolean;
  hasSplit: boolean;
  isReduced: boolean;
  isReported: boolean;
  readonly notes: Set<string>;
};

/** Decides every order of some calls at one isolation level. `runs` counts the orders of all passes. */
export async function raceLevel(
  world: World,
  calls: readonly Call[],
  options: LevelOptions,
): Promise<ExploredLevel & { readonly isBroken: boolean }> {
  const progress: Progress = {
    runs: 0,
    hasAutocommit: false,
    hasSplit: false,
    isReduced: options.isEach !== true && options.sharesMemory !== true,
    isReported: false,
    notes: new Set(),
  };
  maskLogNumbers(world, options.varying);
  const first = await explorePass(world, calls, { ...options, splits: false }, progress);
  const isOpen = progress.hasAutocommit && !hasBroken(first.graph) && first.undecided === undefined;
  const second = isOpen
    ? await explorePass(world, calls, { ...options, splits: true }, progress)
    : undefined;
  // Without footprints, only the second pass shows whether the autocommit statements write.
  const overlap = progress.hasSplit || isInconclusive(second) ? second : undefined;
  const { runs, notes } = progress;
  const isBroken = hasBroken((overlap ?? first).graph);
  return { ...first, runs, overlap, notes: [...notes].sort(), isBroken };
}

function isInconclusive(pass: Explored | undefined): boolean {
  return pass !== undefined && (pass.undecided !== undefined || hasBroken(pass.graph));
}

/** The numbers that a sequence gives to the rows of a log table depend on their order, which does not matter. */
function maskLogNumbers({ schema }: World, varying: Varying): void {
  for (const { oid, numbers } of schema.tables) {
    const keys = schema.logs.has(oid) ? numbers.map((number) => columnKey(oid, number)) : [];
    for (const key of keys) if (schema.numbered.has(key)) varying.columns.add(key);
  }
}

type PassOptions = LevelOptions & { readonly splits: boolean };

/** Explores with the reduction, and again without it if it turns out not to apply. */
async function explorePass(
  world: World,
  calls: readonly Call[],
  options: PassOptions,
  progress: Progress,
): Promise<Explored> {
  const { runsMax, stopsAtFirst, onViolation } = options;
  const run = runnerOf(world, calls, options, progress);
  const comparer = comparerOf(world, calls, options.varying);
  if (options.isEach === true) return exploreEach(run, runsMax, comparer.learn);
  const onBroken = (graph: () => Graph) => {
    if (stopsAtFirst === true) throw new Undecided("stopped at the first violation");
    if (progress.isReported || progress.runs < earlyReportRuns) return;
    progress.isReported = true;
    onViolation?.({ graph: graph(), undecided: "still running", runs: progress.runs });
  };
  const names = calls.map(({ name }) => name);
  const strictness = { areIdsRead: !progress.isReduced, areStartsRead: !progress.isReduced };
  try {
    return await exploreClasses(run, { runsMax, comparer, names, onBroken }, strictness);
  } catch (error) {
    if (!(error instanceof Surprise || error instanceof NotReducible)) throw error;
    if (!progress.isReduced) throw error;
    if (error instanceof Surprise) {
      options.onSurprise?.();
      progress.notes.add(
        `No interleaving was skipped, because the calls depend on each other outside the database: ${error.message}`,
      );
    }
    progress.isReduced = false;
    return explorePass(world, calls, options, progress);
  }
}

/** Turns the reduction off where footprints cannot show how turns depend on each other. */
class NotReducible extends Error {}

function runnerOf(
  world: World,
  calls: readonly Call[],
  { level, judge, splits, before, onStuck, onRun, statusOf, ...options }: PassOptions,
  progress: Progress,
): Run {
  const { connectionsMax = Number.POSITIVE_INFINITY } = options;
  const hasFootprints = progress.isReduced;
  return async (choose, known) => {
    const order = { level, choose, known, connectionsMax, hasFootprints, splits, before };
    const ran = await runOrder(world, calls, order);
    progress.runs += 1;
    onRun?.(progress.runs);
    // A full pool serves calls in the order of their requests, and new functions have unknown hazards.
    if (hasFootprints && (ran.wasFull || world.isCodeChanged())) throw new NotReducible();
    const { able, turns } = ran;
    progress.hasAutocommit ||= turns.some(({ seen }) => seen?.autocommits);
    progress.hasSplit ||= turns.some(({ statement }) => statement.text === implicitText);
    for (const turn of turns) for (const note of notesOn(turn, calls)) progress.notes.add(note);
    if (ran.stuck.length > 0) onStuck?.(ran.stuck);
    const broken = ran.stuck.length > 0 ? [] : [...(await judge(withoutImplicitCommits(ran)))];
    const statuses = statusOf && ran.ended.map((each) => (each ? statusOf(each) : "waits"));
    const end = { broken, ends: ran.ended.map(endOf), ...(statuses && { statuses }) };
    return { able, turns, end, doesRuleReadIds: world.marks.areIdsObserved };
  };
}

/** Returns what a turn did that is not explored. */
function notesOn({ who, seen }: TakenTurn, calls: readonly Call[]): readonly string[] {
  const timeout =
    "A statement or transaction timeout is set. Interleavings in which it expires were not explored.";
  const compound = `${calls[who]?.name} sends a query text that runs several statements as one step. Other calls were not tried between them.`;
  return [
    ...(seen?.hazards.has("other timeout") ? [timeout] : []),
    ...(seen?.isCompound ? [compound] : []),
  ];
}

/** Removes the answers that the calls did not receive. */
function withoutImplicitCommits(ran: RanOrder): RanOrder {
  const turns = ran.turns.map((turn) => ({
    ...turn,
    answers: turn.answers.filter(([, answer]) => answer !== implicitAnswer),
  }));
  return { ...ran, turns };
}

function comparerOf({ schema }: World, calls: readonly Call[], varying: Varying): Comparer {
  return {
    learn: (before, now) => {
      const why = compareTurns(before, now, varying, schema.tables);
      return why && `${calls[before.who]?.name} is not deterministic: ${why}`;
    },
    check: (before, now) => {
      const found: Varying = { columns: new Set(), places: new Set() };
      if (compareTurns(before, now, found, schema.tables) !== undefined) return "more";
      return hasMore(found, varying) ? "values" : "nothing";
    },
    hasParts: () => hasParts(varying),
  };
}

function endOf(ended: RanOrder["ended"][number]): RaceEnd["ends"][number] {
  if (ended === undefined) return "waits";
  if (ended.ok) return "ok";
  const { thrown } = ended;
  const code = sqlStateOf(thrown);
  if (code !== undefined) return code;
  const message = thrown instanceof Error ? thrown.message : String(thrown);
  // A message must not pass for one of the other ends.
  return /^(ok|waits|[0-9A-Z]{5})$/.test(message) ? `"${message}"` : message;
}
