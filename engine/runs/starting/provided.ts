import { readFileSync, realpathSync } from "node:fs";
import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { sha256 } from "../differences.ts";
import { noRequirements, type Requirements, Unavailable } from "../requirements.ts";
import { checkTools } from "../tools.ts";
import { type Program, programNamed } from "./program.ts";

/** A program of the project's own, and a text that changes whenever the program does. */
type ProvidedProgram = { readonly program: Program; readonly identity: string };

/** What a project gives to its runs beside the tools of the machine. */
export type Provided = {
  /** Makes those of the named programs that are the project's own. */
  readonly programs: (names: ReadonlySet<string>) => Promise<ReadonlyMap<string, ProvidedProgram>>;
  readonly requirements: () => Requirements;
};

/** What a project gives that has no programs of its own. */
export const nothingProvided: Provided = {
  programs: async () => new Map(),
  requirements: noRequirements,
};

/** Finds the program of each run. */
export type Programs = {
  /** Throws `Unavailable` when this machine lacks the program or a tool of the run. */
  readonly of: (run: Pick<Run, "command" | "tools">) => Program;
  /** Returns a text that changes whenever the program of a run does. */
  readonly identityOf: (run: Pick<Run, "command">) => string;
};

/** Makes the programs that some runs name. */
export async function programsOf(
  runs: readonly Pick<Run, "command">[],
  provided: Provided,
): Promise<Programs> {
  const made = await provided.programs(new Set(runs.map(({ command }) => command[0])));
  const identities = new Map([...made].map(([name, { identity }]) => [name, identity]));
  return {
    of(run) {
      const [name] = run.command;
      checkTools(run);
      const program = made.get(name)?.program ?? programNamed(name);
      if (program === undefined) throw new Unavailable(`program ${name} was not found on PATH`);
      return program;
    },
    identityOf({ command: [name] }) {
      const identity = identities.get(name) ?? digestOf(programNamed(name));
      identities.set(name, identity);
      return identity;
    },
  };
}

const digests = new Map<string, string>();

/** Returns the digest of an executable of this machine, which is read once. A material has its own. */
function digestOf(program: Program | undefined): string {
  if (program?.kind !== "executable" || !path.isAbsolute(program.file)) return "";
  const known = digests.get(program.file) ?? sha256(readFileSync(realpathSync(program.file)));
  digests.set(program.file, known);
  return known;
}
