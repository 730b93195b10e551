// biome-ignore-all lint/performance/noBarrelFile: an entry point of the workspace package.

// Finding and starting programs. It loads no schema, so it starts quickly.

export { findBubblewrapProblem } from "../execution/sandbox/bubblewrap.ts";
export { shortRunOptions } from "../execution/sandbox/node-permissions.ts";
export { findProgram, type NodeProgram, type Program } from "./program.ts";
export { loadPrograms, type RunProvider } from "./provider.ts";
