import { rm, writeFile } from "node:fs/promises";
import path from "node:path";
import { inRoot } from "../paths.ts";
import { bundleProgram } from "../programs/bundle.ts";
import { bundleEngine } from "./engine-bundle.ts";
import { thirdPartyNotice } from "./third-party.ts";

// Bundles the three programs to where the root's package.json has its `bin`: what npm installs when it is given
// the address of this repository.

const folder = inRoot("build", "from-git");
await rm(folder, { recursive: true, force: true });
const engine = await bundleEngine();
const inputs = [
  engine.inputs,
  await bundleProgram("yichus", folder),
  await bundleProgram("evenly", folder),
].flat();
for (const [name, bytes] of engine.files) await writeFile(path.join(folder, name), bytes);
await writeFile(path.join(folder, "THIRD-PARTY.txt"), thirdPartyNotice(inputs));
