import { japaneseChartText } from "@receipts/astro/views/admission/chart-text.ts";
import type { EscrowChartMessages } from "../en/escrow-chart.ts";

export const messages: EscrowChartMessages = japaneseChartText;
