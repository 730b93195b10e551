// biome-ignore-all lint/performance/noBarrelFile: the entry point `receipts/audit/index.ts` of the workspace package.

// The further checks of an audit. `audit/standalone/index.ts` is the part that also runs in a browser.

export { type ResultCheck, runExtendedAudit } from "../audit/extended-audit.ts";
export {
  createProblem,
  getArtifactName,
  readPublished,
  writeInto,
} from "../audit/published-copy.ts";
export { retainableName } from "../audit/rebuild/retained-assets.ts";
export { audit } from "../commands/audit.ts";
