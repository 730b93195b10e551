import { createEnglishText } from "@receipts/astro/views/admission/english.ts";
import type { Admission, AdmissionOperation } from "@receipts/formats/solver/admission.ts";
import { withoutRepeatedRange } from "@receipts/formats/solver/repeated-range.ts";
import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";
import { describeIndependence, describeReplay, explainVerdict } from "./admission-explanations.ts";

const messages = {
  ...createEnglishText((name) => name),
  explainVerdict: (operation: AdmissionOperation, admission: Pick<Admission, "replay">) =>
    explainVerdict(withoutRepeatedRange(operation), admission),
  independence: describeIndependence,
  replay: describeReplay,
  witness: {
    property: "Invariant",
    reads: "reads",
    candidates: "Operations that affect it",
    admitted: "Admitted",
    safeOrder: "Safe order",
    safeOrders: "Safe orders",
    orderCount: (safe: string, all: string) => `${safe} of ${all}`,
    bound: "Search bound",
    none: "none",
    tooLarge: "inconclusive: the component exceeds the search bound",
  },
};

export type AdmissionMessages = typeof messages;

export const admissionMessages = withFallback(messages, importTranslations("admission"));
