// biome-ignore-all lint/performance/noBarrelFile: the entry point `receipts/runs/programs/index.ts` of the workspace package.

// Finding and starting programs. It loads no schema, so it starts quickly.

export { findBubblewrapProblem } from "../runs/execution/sandbox/bubblewrap.ts";
export { shortRunOptions } from "../runs/execution/sandbox/node-permissions.ts";
export {
  findExecutable,
  findProgram,
  type NodeProgram,
  type Program,
  splitSearchPath,
} from "../runs/programs/program.ts";
export { loadPrograms, type RunProvider } from "../runs/programs/provider.ts";
