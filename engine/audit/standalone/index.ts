// biome-ignore-all lint/performance/noBarrelFile: these values are the released exports of audit.mjs.

// The modules in this directory run in Node 20 and in a browser, and import no package.
// `node scripts/generate/auditor.ts` bundles them into ../audit.mjs.

export { sha256Hex as sha256Of } from "@receipts/formats/text/digest.ts";
export { audit } from "./audit.ts";
export { withoutCarriageReturns } from "./bytes.ts";
export { addressPlace, folderPlace, type PublishedCopy, placeOf } from "./copy.ts";
export { manifestRows } from "./manifest.ts";
export { manifestName } from "./names.ts";
export {
  type AuditReport,
  type Gap,
  type NotChecked,
  type Problem,
  type Signature,
  statusOf,
} from "./report.ts";
export { auditText } from "./report-text.ts";
export { type TrustedDigests, trustedDigests } from "./trusted-digests.ts";
