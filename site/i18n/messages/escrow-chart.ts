import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/escrow-chart.ts";
import { withFallback } from "../fallback.ts";

export type { EscrowChartMessages } from "../en/escrow-chart.ts";

/** The labels of the escrow chart, for a page that does not load the rest of the admission messages. */
export const escrowChartMessages = withFallback(messages, importTranslations("escrow-chart"));
