import type { InterleavingModel } from "./program/model.ts";
import type { ModelProperty } from "./program/properties.ts";

/** A defect in a property that can be detected before exploring. */
export type PropertyDefect = {
  readonly property: ModelProperty;
  readonly verdict: "violated" | "inconclusive";
  readonly reason: string;
};

/**
 * Finds properties that are vacuous, false at the start, or unpaired (an Always without a Sometimes on the same
 * cells). If there are any, the caller explores nothing, because verdicts on the other properties could be mistaken
 * for a verdict on the whole model.
 */
export function precheck(model: InterleavingModel): readonly PropertyDefect[] {
  const initialResults = model.properties.map((property) => evaluateInitially(model, property));
  return model.properties.flatMap((property, index): readonly PropertyDefect[] => {
    const { cells, holds } = initialResults[index] ?? { cells: [], holds: false };
    const createDefect = (
      verdict: PropertyDefect["verdict"],
      reason: string,
    ): readonly PropertyDefect[] => [{ property, verdict, reason }];
    if (cells.length === 0) return createDefect("inconclusive", "vacuous: it reads no cell");
    if (
      !cells.some((cell) => model.operations.some(({ referencesCell }) => referencesCell(cell)))
    ) {
      return createDefect("inconclusive", "vacuous: no operation in the scenario uses its cells");
    }
    if (property.expect === "always" && property.moment === "every step" && !holds) {
      return createDefect("violated", "false at the start, before any operation has run");
    }
    if (property.expect === "sometimes" && property.moment === "every step" && holds) {
      return createDefect(
        "inconclusive",
        "vacuous: true at the start, before any operation has run",
      );
    }
    const isPaired = model.properties.some(
      ({ expect }, otherIndex) =>
        expect === "sometimes" &&
        initialResults[otherIndex]?.cells.some((cell) => cells.includes(cell)),
    );
    if (property.expect === "always" && !isPaired) {
      const reason =
        "not paired: add a Sometimes property on the same cells to show that it is not vacuous";
      return createDefect("inconclusive", reason);
    }
    return [];
  });
}

function evaluateInitially(
  { stepper, initial }: InterleavingModel,
  property: ModelProperty,
): { readonly cells: readonly number[]; readonly holds: boolean } {
  const cells = new Set<number>();
  const holds = stepper.evaluateProperty(property, initial, (cell) => cells.add(cell));
  return { cells: [...cells], holds };
}
