// biome-ignore-all lint/performance/noBarrelFile: an entry point of the workspace package.

// The further checks of an audit. `standalone/index.ts` is the part that also runs in a browser.

export { audit } from "../commands/audit.ts";
export { auditFurther, type ResultCheck } from "./audit-further.ts";
export { artifactName, problem, readPublished, writeInto } from "./published-copy.ts";
