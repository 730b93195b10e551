// Regenerates solver/race/page/player.generated.json from the site's race player.
import { writeFile } from "node:fs/promises";
import { bundlePlayer, playerFile } from "./race-player/bundle.ts";

await writeFile(playerFile, await bundlePlayer());
