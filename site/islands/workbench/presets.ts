import { preparedEdits } from "./prepared-edits.ts";
import {
  defaultGeneratorParams,
  defaultSearchBound,
  type SharedWorkbenchState,
} from "./settings.ts";

export const presetNames = ["hot", "parity", ...preparedEdits] as const;

export type PresetName = (typeof presetNames)[number];

/** The inputs of the recorded run. */
export const sampleState: SharedWorkbenchState = {
  settings: { generatorParams: undefined, parity: false, searchBound: defaultSearchBound },
  edit: undefined,
  texts: new Map(),
};

/** Each preset replaces the whole state, as a share link does. */
export const presets: Readonly<Record<PresetName, SharedWorkbenchState>> = {
  hot: {
    ...sampleState,
    settings: {
      ...sampleState.settings,
      generatorParams: { ...defaultGeneratorParams, hotShare: 80 },
    },
  },
  parity: { ...sampleState, settings: { ...sampleState.settings, parity: true } },
  "credit-twice": { ...sampleState, edit: "credit-twice" },
  "drop-the-debit": { ...sampleState, edit: "drop-the-debit" },
  "delete-the-guard": { ...sampleState, edit: "delete-the-guard" },
};

/** Returns the preset that describes a state. The sliders and the generator's settings do not leave a preset. */
export function findPreset({
  settings,
  edit,
  texts,
}: SharedWorkbenchState): PresetName | undefined {
  if ([...texts.keys()].some((tab) => tab !== "batch")) return undefined;
  if (edit !== undefined) return edit;
  if (settings.parity) return "parity";
  return settings.generatorParams === undefined ? undefined : "hot";
}
