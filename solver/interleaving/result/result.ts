import type {
  InterleavingProperty,
  InterleavingResult,
  InterleavingSchedule,
} from "@receipts/formats/solver/interleaving.ts";
import type { Exploration } from "../explore.ts";
import type { PropertyDefect } from "../precheck.ts";
import { formatCellValues, type InterleavingModel } from "../program/model.ts";
import { type Simulation, simulate } from "../simulate.ts";
import type { ExplorationVerdicts, PropertyVerdict } from "../verdicts.ts";

export type InterleavingFiles = Pick<InterleavingResult, "sources" | "scenario">;

/** Returns the result of an exploration. */
export function buildExplorationResult(
  model: InterleavingModel,
  exploration: Exploration,
  decisions: ExplorationVerdicts,
  { files, bound }: { readonly files: InterleavingFiles; readonly bound: number },
): InterleavingResult {
  const schedules: InterleavingSchedule[] = [];
  const properties = decisions.verdicts.map((propertyVerdict) => {
    const schedule = buildSchedule(model, propertyVerdict);
    if (schedule === undefined) return toPropertyResult(model, propertyVerdict, null);
    schedules.push(schedule);
    return toPropertyResult(model, propertyVerdict, schedules.length - 1);
  });
  const violations = schedules.filter(({ shows }) => shows === "violation");
  const [simplest] = violations.toSorted(
    (a, b) => a.preemptions - b.preemptions || a.steps.length - b.steps.length,
  );
  return {
    ...buildHeader(model, files, exploration),
    properties,
    explored: {
      states: exploration.groups.reduce((sum, { graph }) => sum + graph.nodeCount, 0),
      steps: exploration.steps,
      interleavings: decisions.interleavings?.toString() ?? null,
      bound,
      reduction: {
        components: exploration.groups.length,
        symmetric: findSymmetricOperations(model),
      },
    },
    schedule: simplest?.steps ?? [],
    schedules,
  };
}

/** Returns the result for a model that was not explored, because `precheck` found defective properties. */
export function buildInvalidPropertyResult(
  model: InterleavingModel,
  defects: readonly PropertyDefect[],
  files: InterleavingFiles,
): InterleavingResult {
  return {
    ...buildHeader(model, files, undefined),
    properties: model.properties.map((property) => {
      const defect = defects.find((each) => each.property === property);
      return toUnexploredProperty(property, {
        verdict: defect?.verdict ?? "inconclusive",
        reason: defect?.reason ?? "not explored, because of another property",
      });
    }),
    explored: null,
    schedule: [],
    schedules: [],
  };
}

/** Returns the result of a replay, whose verdicts apply to that schedule only. */
export function buildReplayResult(
  model: InterleavingModel,
  simulation: Simulation,
  files: InterleavingFiles,
): InterleavingResult {
  return {
    ...buildHeader(model, files, undefined),
    properties: model.properties.map((property, index) => {
      const conditionValues = simulation.conditionValues[index] ?? [];
      const relevantValues =
        property.moment === "end"
          ? conditionValues.slice(simulation.ended ? -1 : conditionValues.length)
          : conditionValues;
      return toUnexploredProperty(property, getReplayVerdict(property.expect, relevantValues));
    }),
    explored: null,
    schedule: [...simulation.steps],
    schedules: [],
  };
}

type Verdict = Pick<InterleavingProperty, "verdict" | "reason">;

function toUnexploredProperty(
  { name, expect, moment }: PropertyVerdict["property"],
  verdict: Verdict,
): InterleavingProperty {
  return { name, expect, moment, ...verdict, cells: [], interleavings: null, schedule: null };
}

function getReplayVerdict(
  expect: "always" | "sometimes",
  conditionValues: readonly boolean[],
): Verdict {
  const replayOnlyReason = "on this schedule alone";
  if (conditionValues.length === 0)
    return { verdict: "inconclusive", reason: "the schedule stops earlier" };
  if (expect === "always") {
    const isViolated = conditionValues.includes(false);
    return isViolated
      ? { verdict: "violated", reason: null }
      : { verdict: "holds", reason: replayOnlyReason };
  }
  if (conditionValues.includes(true)) return { verdict: "holds", reason: null };
  return { verdict: "inconclusive", reason: "this schedule does not reach it" };
}

function buildHeader(
  model: InterleavingModel,
  { sources, scenario }: InterleavingFiles,
  exploration: Exploration | undefined,
): Pick<InterleavingResult, "schema" | "sources" | "scenario" | "operations" | "initial"> {
  return {
    schema: "yichus.interleaving/1",
    sources,
    scenario,
    operations: model.operations.map(({ id, handler, input, referencesCell }, index) => {
      const component = exploration?.groups.findIndex(({ members }) => members.includes(index));
      const touched = exploration?.groups[component ?? -1]?.touched;
      const cells = model.cells.filter(
        (_, cell) => referencesCell(cell) && touched?.[cell] !== false,
      );
      return {
        id,
        operation: handler,
        input,
        cells: cells.map(({ name }) => name),
        component: component ?? 0,
      };
    }),
    initial: formatCellValues(model.cells, model.initial),
  };
}

function findSymmetricOperations({ operations }: InterleavingModel): string[][] {
  const classes = Map.groupBy(operations, (operation) => operation.class);
  return [...classes.values()]
    .filter((members) => members.length > 1)
    .map((members) => members.map(({ id }) => id));
}

function toPropertyResult(
  { cells }: InterleavingModel,
  propertyVerdict: PropertyVerdict,
  schedule: number | null,
): InterleavingProperty {
  const { name, expect, moment } = propertyVerdict.property;
  return {
    name,
    expect,
    moment,
    verdict: propertyVerdict.verdict,
    reason: propertyVerdict.reason ?? null,
    cells: propertyVerdict.cells.flatMap((cell) => cells[cell]?.name ?? []),
    interleavings: propertyVerdict.interleavings?.toString() ?? null,
    schedule,
  };
}

function buildSchedule(
  model: InterleavingModel,
  { property, example }: PropertyVerdict,
): InterleavingSchedule | undefined {
  if (example === undefined) return undefined;
  const { steps, stopped } = simulate(model, example.operationIndexes);
  if (stopped !== undefined)
    throw new Error(`the schedule for "${property.name}" cannot be followed`);
  return {
    property: property.name,
    shows: property.expect === "always" ? "violation" : "witness",
    fewest: example.isMinimal,
    preemptions: example.preemptions,
    steps: [...steps],
  };
}
