// biome-ignore-all lint/performance/noBarrelFile: an entry point of the workspace package.

// Finding and starting programs. It loads no schema, so it starts quickly.

export { bubblewrapProblem } from "./bubblewrap.ts";
export { forShortRuns } from "./node.ts";
export { type NodeProgram, type Program, programNamed } from "./program.ts";
export { type Provided, programsOf } from "./provided.ts";
