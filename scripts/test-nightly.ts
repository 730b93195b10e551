import { runTests } from "./testing/run-tests.ts";

process.env["TEST_ALL"] = "1";
process.exitCode = await runTests("nightly", process.argv.slice(2));
