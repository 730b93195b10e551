export const manifestName = "deploy-manifest.json";
export const sumsName = "SHA256SUMS";
export const executionName = "execution.json";
export const manifestSchema = "receipts.manifest/1";
export const executionSchema = "receipts.execution/1";
