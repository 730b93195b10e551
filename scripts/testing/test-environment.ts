import { inRoot } from "../common/paths.ts";

/**
 * Returns the variables that `npm test` and `npm run test:unit` give to every process that they start. A full run is
 * one that selects no files.
 */
export function getTestEnvironment(isFullRun: boolean): Readonly<Record<string, string>> {
  return {
    RECEIPTS_BASE: "/receipts/",
    RECEIPTS_REPOSITORY: "https://git.example/receipts",
    TEST_WITHOUT_NIGHTLY: isFullRun && process.env["TEST_ALL"] === undefined ? "1" : "",
    TZ: "UTC",
    // Hundreds of processes load the same modules. The shared cache compiles each module once.
    NODE_COMPILE_CACHE: inRoot("build", "compile-cache"),
    // esbuild and the type checker are short-lived Go programs, so they can collect garbage less often.
    GOGC: "400",
  };
}
