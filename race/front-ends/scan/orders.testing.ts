import type { CommandRunner } from "../../drivers/replay/command.testing.ts";
import type { RaceCommandOptions } from "../command-options.ts";
import { runFixture } from "./scan.testing.ts";

const orders = runFixture("orders.mjs");

/** Returns a function that scans the given tests of the sample application `orders.mjs`. */
export function createOrdersScanner(run: CommandRunner) {
  return (tests: string, options: Partial<RaceCommandOptions> = {}) =>
    run(undefined, {
      setup: `${orders} migrate`,
      serve: `exec ${orders} serve`,
      scan: `${orders} test ${tests}`,
      noSandbox: true,
      ...options,
    });
}
