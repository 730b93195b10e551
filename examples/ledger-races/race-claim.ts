import { createHash } from "node:crypto";
import type { World } from "@receipts/command-line/world.ts";
import { encodeRace } from "@receipts/formats/solver/race.ts";
import { raceCalls } from "../../solver/race/library/race-calls.ts";
import { raceText } from "../../solver/race/report/text.ts";
import { holdsAt } from "../../solver/race/result/outcomes.ts";
import { useServer } from "../../solver/race/server/use-server.ts";
import { claims } from "./claims.ts";

const width = 100;

type Given = {
  /** The source of the claims, whose digest goes into the result. */
  readonly claims: string;
  readonly claim: string;
  readonly result: string | undefined;
};

/** Races one claim, and returns the exit status. */
export async function raceClaim(
  { claims: path, claim, result }: Given,
  { files, out, error, write }: World,
): Promise<0 | 1 | 2> {
  const source = files.read(path);
  if (!source.ok) {
    error(`${path}: cannot be read: ${source.why}.\n`);
    return 2;
  }
  const found = Object.entries(claims).find(([name]) => name === claim)?.[1];
  if (found === undefined) {
    error(`Unknown claim "${claim}". Choose one of: ${Object.keys(claims).join(", ")}.\n`);
    return 2;
  }
  const { title, rule, race: asked } = found;
  const sha256 = createHash("sha256").update(source.text).digest("hex");
  const { race, silence, failure } = await useServer((folder) =>
    raceCalls(folder, asked, { title, rule, source: { path, sha256 } }),
  );
  const fault = silence ?? failure;
  if (fault !== undefined) {
    error(`${fault}\n`);
    return 2;
  }
  write([{ path: result, text: encodeRace(race) }]);
  out(raceText(race, width));
  return race.levels.every(holdsAt) ? 0 : 1;
}
