import type { CommandContext } from "@receipts/command-line/context.ts";
import { sha256 } from "@receipts/formats/text/sync-digest.ts";
import { useServer } from "../../race/database/use-server.ts";
import { raceCalls } from "../../race/front-ends/functions/race-calls.ts";
import { encodeResult } from "../../race/result/stored-result.ts";
import { renderRaceText } from "../../race/result/text/text.ts";
import { isPassingLevel } from "../../race/result/verdict.ts";
import { claims, toRaceOptions } from "./claims.ts";

const reportWidth = 100;

type RaceClaimArgs = {
  /** The source file of the claims. Its digest is included in the result. */
  readonly claims: string;
  readonly claim: string;
  readonly result: string | undefined;
};

/** Checks one claim by running every interleaving of its concurrent calls, and returns the exit code. */
export async function raceClaim(
  { claims: path, claim, result }: RaceClaimArgs,
  { files, out, error, write }: CommandContext,
): Promise<0 | 1 | 2> {
  const source = files.read(path);
  if (!source.ok) {
    error(`${path}: cannot be read: ${source.error}.\n`);
    return 2;
  }
  const selected = Object.entries(claims).find(([name]) => name === claim)?.[1];
  if (selected === undefined) {
    error(`Unknown claim "${claim}". Choose one of: ${Object.keys(claims).join(", ")}.\n`);
    return 2;
  }
  const { title, rule } = selected;
  const digest = sha256(source.value);
  const { race, untested } = await useServer((directory) =>
    raceCalls(directory, toRaceOptions(selected), {
      title,
      rule,
      source: { path, sha256: digest },
    }),
  );
  if (untested !== undefined) {
    error(`${untested.message}\n`);
    return 2;
  }
  write([{ path: result, text: encodeResult(race) }]);
  out(renderRaceText(race, reportWidth));
  return race.levels.every(isPassingLevel) ? 0 : 1;
}
