import type { Model } from "./program/model.ts";
import type { Property } from "./program/properties.ts";

/** A defect of a property that shows before exploring. */
export type Doubt = {
  readonly property: Property;
  readonly verdict: "violated" | "inconclusive";
  readonly reason: string;
};

/**
 * Finds properties that are vacuous, unpaired or false at the start. The caller then explores nothing, since
 * readers would take a verdict on the rest for a verdict on the whole.
 */
export function precheck(model: Model): readonly Doubt[] {
  const read = model.properties.map((property) => startOf(model, property));
  return model.properties.flatMap((property, at): readonly Doubt[] => {
    const { cells, holds } = read[at] ?? { cells: [], holds: false };
    const doubt = (verdict: Doubt["verdict"], reason: string): readonly Doubt[] => [
      { property, verdict, reason },
    ];
    if (cells.length === 0) return doubt("inconclusive", "vacuous: it reads no cell");
    if (!cells.some((cell) => model.operations.some(({ mentions }) => mentions(cell)))) {
      return doubt("inconclusive", "vacuous: no operation in the scenario uses its cells");
    }
    if (property.expect === "always" && property.moment === "every step" && !holds) {
      return doubt("violated", "false at the start, before any operation has run");
    }
    if (property.expect === "sometimes" && property.moment === "every step" && holds) {
      return doubt("inconclusive", "vacuous: true at the start, before any operation has run");
    }
    const isPaired = model.properties.some(
      ({ expect }, other) =>
        expect === "sometimes" && read[other]?.cells.some((cell) => cells.includes(cell)),
    );
    if (property.expect === "always" && !isPaired) {
      const reason =
        "not paired: add a Sometimes property on the same cells to show that it is not vacuous";
      return doubt("inconclusive", reason);
    }
    return [];
  });
}

function startOf(
  { unfolding, initial }: Model,
  property: Property,
): { readonly cells: readonly number[]; readonly holds: boolean } {
  const cells = new Set<number>();
  const holds = unfolding.ask(property, initial, (cell) => cells.add(cell));
  return { cells: [...cells], holds };
}
