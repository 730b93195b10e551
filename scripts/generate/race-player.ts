// Regenerates race/result/page/player.generated.json, the bundle of the site's widget that steps through the
// interleavings of a race report.
import { writeFile } from "node:fs/promises";
import { bundlePlayer, playerFile } from "../race-player/bundle.ts";

await writeFile(playerFile, await bundlePlayer());
