// biome-ignore-all lint/performance/noBarrelFile: an entry point of the workspace package.

// Publishing a deploy.

export { provenanceType, testResultType } from "../attest/statements.ts";
export { writeAttestInputs } from "../attest/write-inputs.ts";
export { describeThisBuilder, findDisagreements, withOtherBuilders } from "./builders.ts";
export { getCommit } from "./commit.ts";
export { getWorkflowLogUrl } from "./execution-report.ts";
export {
  compareWithPreviousDeploy,
  NoResponseError,
  type PreviousDeploy,
  readPreviousDeploy,
} from "./previous-deploy.ts";
export type { ProjectFiles } from "./publish.ts";
export { publishSite } from "./publish-site.ts";
export { withWithheldFiles } from "./published-results.ts";
