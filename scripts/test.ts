import { runTests } from "./testing/run-tests.ts";

process.exitCode = await runTests("quick", process.argv.slice(2));
