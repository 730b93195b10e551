export const manifestName = "deploy-manifest.json";
export const sumsName = "SHA256SUMS";
export const executionName = "execution.json";
/** Oldest first. */
export const manifestSchemas = [
  "receipts.manifest/1",
  "receipts.manifest/2",
  "receipts.manifest/3",
  "receipts.manifest/4",
  "receipts.manifest/5",
  "receipts.manifest/6",
] as const;
export const executionSchema = "receipts.execution/1";
