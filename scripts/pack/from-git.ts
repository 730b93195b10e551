import { rm, writeFile } from "node:fs/promises";
import path from "node:path";
import { inRoot } from "../common/paths.ts";
import { bundleProgram } from "../programs/bundle.ts";
import { bundleEngine } from "./engine-bundle.ts";
import { renderThirdPartyNotice } from "./third-party.ts";

// Bundles the three programs for the `bin` entries of the root package.json. npm installs these when it is given this
// repository's git URL.

const directory = inRoot("build", "from-git");
await rm(directory, { recursive: true, force: true });
const engine = await bundleEngine();
const inputs = [
  engine.inputs,
  await bundleProgram("yichus", directory),
  await bundleProgram("evenly", directory),
].flat();
for (const [name, bytes] of engine.files) await writeFile(path.join(directory, name), bytes);
await writeFile(path.join(directory, "THIRD-PARTY.txt"), renderThirdPartyNotice(inputs));
