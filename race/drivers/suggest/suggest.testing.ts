import { expect } from "vitest";
import type { RaceCommandOptions } from "../../front-ends/command-options.ts";
import { type CommandRunner, createCounterFile } from "../replay/command.testing.ts";

export const getFixes = (text: string) => text.slice(text.search(/^(?:Candidate fixes|No fix)/m));

/** Returns a function that returns the part of the output that `--suggest` adds, and checks that the race still fails. */
export function createSuggester(runCommand: CommandRunner) {
  return async (sql: string | undefined, options: Partial<RaceCommandOptions> = {}) => {
    const { status, out, error } = await runCommand(sql, { suggest: true, ...options });
    expect(status, error).toBe(1);
    return getFixes(out);
  };
}

export const write = "update counter set n = /*n*/0 + 1;";
export const lostUpdate = createCounterFile(`begin; select n from counter; ${write} commit;`);
export const withRetries = (sql: string) => sql.replace(/transaction \w+/g, "$&, retries 1");

/** The rule allows a transaction to fail, as long as no increment is lost. */
export const countedUpdate = createCounterFile(
  `begin; select n from counter; ${write} insert into done values (1); commit;`,
)
  .replace("-- setup", "-- setup\ncreate table done (n int);")
  .replace("n = 2", "n = (select count(*) from done)");
