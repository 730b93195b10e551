import { inRoot } from "./paths.ts";

/** The variables that `npm test` and `npm run test:unit` give to the processes that they start. */
export const testEnvironment = {
  RECEIPTS_BASE: "/receipts/",
  RECEIPTS_REPOSITORY: "https://git.example/receipts",
  TZ: "UTC",
  // Hundreds of processes load the same modules. The shared cache compiles each module once.
  NODE_COMPILE_CACHE: inRoot("build", "compile-cache"),
  // esbuild and the type checker are short-lived Go programs, so they can collect garbage less often.
  GOGC: "400",
};
