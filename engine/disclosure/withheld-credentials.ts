import { parseEnv } from "node:util";
import { isEnvFile, secretLengthMin, suggestsCredential } from "../privacy/credentials.ts";
import { getFirstBytes, type InputContent } from "../runs/inputs/content.ts";
import type { TextMatch } from "./withheld-text.ts";

/** Returns, for each output, a likely credential from a withheld `.env` file that it contains. */
export function findCredentials(
  outputs: readonly Buffer[],
  withheld: ReadonlyMap<string, InputContent>,
): readonly (TextMatch | undefined)[] {
  const credentials = [...withheld]
    .filter(([name]) => isEnvFile(name))
    .flatMap(([name, content]) =>
      Object.entries(parseEnv(getFirstBytes(content).toString())).flatMap(
        ([variable, value = ""]) =>
          value.length >= secretLengthMin && suggestsCredential(variable, value)
            ? { value, match: { name, variable, isCertain: false } }
            : [],
      ),
    );
  return outputs.map((bytes) => credentials.find(({ value }) => bytes.includes(value))?.match);
}
