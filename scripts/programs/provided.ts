import path from "node:path";
import type { NodeProgram, Provided } from "receipts/runs/starting/index.ts";
import { listInstallations } from "../servers/postgres.ts";
import { openRequirements } from "../servers/requirements.ts";
import { bundles, isProgram, programReads } from "./bundle.ts";
import { placeBundle } from "./kept-bundles.ts";
import { withoutBubblewrap } from "./trusted-runs.ts";

/** What this repository gives to its runs: its programs, bundled, PostgreSQL and npm packages. */
export const provided: Provided = {
  async programs(names) {
    const made = [...names].filter(isProgram).map(async (name) => {
      // First, since a run may read only folders that exist.
      const identity = await placeBundle(name, bundles);
      const program = asProgram(path.join(bundles, `${name}.mjs`));
      return [name, { program, identity }] as const;
    });
    return new Map(await Promise.all(made));
  },
  requirements: () => ({
    ...openRequirements(listInstallations, { fromKept: true }),
    withoutBubblewrap,
  }),
};

/** Returns how a bundle of ours is started by the engine. */
export function asProgram(module: string): NodeProgram {
  return { kind: "node", module, reads: programReads() };
}
