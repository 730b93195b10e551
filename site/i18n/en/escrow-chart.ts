import { englishChartText } from "@receipts/astro/views/admission/chart-text.ts";
import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

export type EscrowChartMessages = typeof englishChartText;

/** The labels of the escrow chart, for a page that does not load the rest of the admission messages. */
export const escrowChartMessages = withFallback(
  englishChartText,
  importTranslations("escrow-chart"),
);
