import { RaceProblem } from "../../common/problem.ts";
import { valuesVariable } from "./environment.ts";

/** The values, such as tokens, that the setup and the prepare command pass to the calls. */
export type RaceValues = ReadonlyMap<string, string>;

/** A value with one of these names would redirect a command to another database or server. */
const reservedNamePattern = /^(?:DATABASE_URL|PORT|PG[A-Z].*|YICHUS_.*)$/;

/** What `jq -r` or a script prints when a login has returned no token. */
const missingValues = new Set(["", "null", "undefined", "None"]);

/** Parses lines of the form `NAME=value`. A later line replaces an earlier one with the same name. */
export function parseValues(text: string): RaceValues {
  const lines = [...text.split(/\r\n?|\n/).entries()];
  return new Map(
    lines
      .filter(([, line]) => !/^\s*(?:#|$)/.test(line))
      .map(([index, line]) => parseLine(line.trim(), `$${valuesVariable}, line ${index + 1}`)),
  );
}

function parseLine(line: string, location: string): readonly [name: string, value: string] {
  const [, name, rawValue = ""] = /^(?:export\s+)?([A-Za-z_]\w*)\s*=\s*([^\0]*)$/.exec(line) ?? [];
  if (name === undefined) {
    throw new RaceProblem(
      `${location}: expected NAME=value, with a name of letters, digits and _ and a value on one line.`,
    );
  }
  if (reservedNamePattern.test(name))
    throw new RaceProblem(`${location}: yichus reserves the name ${name}. Choose another name.`);
  if (missingValues.has(rawValue)) {
    throw new RaceProblem(
      `${location}: ${name} is ${rawValue || "empty"}, so the request that should provide it has probably failed. If the value is intended, write ${name}="${rawValue}".`,
    );
  }
  return [name, /^(["'])(.*)\1$/s.exec(rawValue)?.[2] ?? rawValue];
}
