import { runTests } from "./testing/run-tests.ts";

process.exitCode = await runTests("e2e", process.argv.slice(2));
