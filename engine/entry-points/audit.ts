// biome-ignore-all lint/performance/noBarrelFile: an entry point of the workspace package.

// The further checks of an audit. `standalone/index.ts` is the part that also runs in a browser.

export { audit } from "../commands/audit.ts";
export { type ResultCheck, runExtendedAudit } from "./extended-audit.ts";
export { createProblem, getArtifactName, readPublished, writeInto } from "./published-copy.ts";
