import { decodeRace } from "@receipts/formats/solver/race.ts";
import { getRaceRevision } from "../../../site/data/race-revision.ts";
import { readSiteFile } from "../../support/built-site.ts";

/** Returns the fragment of a share link into the built site's race `race/NAME`, with further fields. */
export function toRaceLink(name: string, fields: string): string {
  const race = decodeRace(readSiteFile(`artifacts/race/${name}/race.json`).toString());
  return `#r1:run=race/${name}&${fields}&revision=${getRaceRevision(race)}`;
}
