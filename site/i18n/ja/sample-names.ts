import type { SampleNames } from "../en/sample-names.ts";
import { modelNames } from "./model-names.ts";
import { sampleTexts } from "./sample-texts.ts";

export const messages: SampleNames = {
  models: modelNames,
  samples: Object.fromEntries(sampleTexts),
};
