import { formatUnits } from "@receipts/formats/solver/admission-messages.ts";
import { type BandFrame, estimateWidth } from "./band-frame.ts";
import { type BandData, digitWidth, needsOwnScales } from "./band-layout.ts";

/** The width of a character in a key's name. */
export const nameCharacterWidth = 9;

/** Adapts a frame, which suits names of a letter and amounts of three digits, to a result. */
export function fitFrame(
  frame: BandFrame,
  admission: BandData,
  decimals: number | undefined,
): BandFrame {
  const { keys } = admission;
  const getExtraWidth = (amounts: readonly string[], digits: number) =>
    Math.min(
      // Longer amounts would leave no room for the band.
      Math.floor(frame.width / 7),
      digitWidth *
        amounts.reduce(
          (most, units) => Math.max(most, formatUnits(units, decimals).length - digits),
          0,
        ),
    );
  const bounds = keys.flatMap((key) => key.bounds);
  const extraWidth = getExtraWidth(
    [
      ...keys.flatMap(({ interval }) => [interval.low, interval.high]),
      ...bounds.map(({ limit }) => limit),
    ],
    3,
  );
  // A floor's label moves into the gutter if the initial balance is beside it.
  const floors = bounds.filter(({ kind }) => kind === "at_least").map(({ limit }) => limit);
  return {
    ...frame,
    decimals,
    extraWidth,
    gutter: frame.gutter + getExtraWidth(floors, 1) + extraWidth / 2,
    hasNamesAbove: keys.some(
      ({ key }) => estimateWidth(key, nameCharacterWidth) > frame.gutter - 4,
    ),
    hasOwnScales: needsOwnScales(admission),
  };
}
