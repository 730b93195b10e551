import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

type Names = Readonly<Record<string, string>>;

export type SampleNames = { readonly models: Names; readonly samples: Names };

/** The translations of the names in this site's models and sample ledgers, which are in English. */
export const sampleNames = withFallback<SampleNames>(
  { models: {}, samples: {} },
  importTranslations("sample-names"),
);
