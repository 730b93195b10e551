import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  table: "Test packages, with their passed and failed assertions",
  package: "Package",
  covers: "Covers",
  passed: "Passed",
  failed: "Failed",
  none: "none",
  total: "Total",
  list: (names: readonly string[]) => names.join(", "),
};

export type TestMessages = typeof messages;

export const testMessages = withFallback(messages, importTranslations("test-table"));
