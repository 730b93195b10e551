import type { Run } from "@receipts/formats/engine/manifest.ts";
import { containsSecret, isEnvFile, listEnvSecrets } from "../../privacy/credentials.ts";
import type { Execution } from "../execution/execution.ts";
import { getFirstBytes } from "../inputs/content.ts";

/** Returns why a run must not be saved, if its entry has a secret of a `.env` file among its private `sources`. */
export function checkEnvSecrets(
  run: Run,
  { materials }: Execution,
  sources: readonly string[],
): string | undefined {
  const { command, title, environment = [], normalize = [], products } = run;
  const published = [
    ...command,
    ...Object.values(title),
    ...environment.map(({ value }) => value),
    ...normalize,
    ...products.map(({ name }) => name),
  ].filter((text) => text !== undefined);
  for (const file of sources.filter(isEnvFile)) {
    const content = materials.get(file);
    const secrets = content ? listEnvSecrets(getFirstBytes(content).toString()) : [];
    const [name] =
      secrets.find(([, value]) => !materials.has(value) && containsSecret(published, value)) ?? [];
    if (name !== undefined)
      return `has the value of ${name} from ${file} in its command or settings, which would be published. Add it with a command that reads the value itself, as in: sh -c '. ./${file}; COMMAND "$${name}"'. If the value is no secret, remove it from ${file}.`;
  }
  return undefined;
}
