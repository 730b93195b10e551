export const manifestName = "deploy-manifest.json";
export const sumsName = "SHA256SUMS";
export const executionName = "execution.json";
export const firstManifestSchema = "receipts.manifest/1";
export const secondManifestSchema = "receipts.manifest/2";
export const executionSchema = "receipts.execution/1";
