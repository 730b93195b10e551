// biome-ignore-all lint/performance/noBarrelFile: an entry point of the workspace package.

// Publishing a deploy.

export { provenanceType, testResultType } from "../attest/statements.ts";
export { writeAttestInputs } from "../attest/write-inputs.ts";
export { disagreements, thisBuilder, withOthers } from "./builders.ts";
export { workflowLog } from "./execution-report.ts";
export { NoAnswer, type Previous, readPrevious, sinceDeploy } from "./previous.ts";
export { type OwnParts, publish } from "./publish.ts";
