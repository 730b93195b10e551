import { expect } from "vitest";
import { runReceipts } from "../command-line.testing.ts";
import { commit, git, newRepository } from "../git/repository.testing.ts";
import { root } from "../project.ts";
import { read, shareProject, write } from "../runs/discovery/project.testing.ts";

type Texts = Readonly<Record<string, string>>;

export const untraced = { RECEIPTS_TRACE: "0" };

/** Runs a command, checks its exit code and returns its output. */
export async function receipts(command: string, expected = 0): Promise<string> {
  const { status, output } = await runReceipts(root, command.split(" "));
  expect(status, output).toBe(expected);
  return output;
}

/** Creates a project with `data/a.csv`, and an accepted run of `ID.sh` for each script. Flags of `add` may follow an ID. */
export const newPipeline = shareProject(async (scripts: Texts, variables: Texts = {}) => {
  await addRuns(Object.entries(scripts), variables);
  await receipts("accept");
  commit();
});

/** Adds the runs in turn to a new repository. Pipelines that start with the same runs share those steps. */
const addRuns: (runs: readonly (readonly [string, string])[], variables: Texts) => Promise<void> =
  shareProject(async (runs, variables) => {
    const last = runs.at(-1);
    if (last === undefined)
      return newRepository({ "data/a.csv": "1\n", ".gitignore": "pay*.csv\n" }, variables);
    await addRuns(runs.slice(0, -1), variables);
    const [words, script] = last;
    const [id = ""] = words.split(" ");
    editScripts({ [id]: script });
    await receipts(`add ${words} -- sh ${id}.sh`);
  });

export function editScripts(scripts: Texts): void {
  for (const [id, script] of Object.entries(scripts)) write(`${id}.sh`, script);
  git("add", "--all");
}

/** Returns the accepted standard output of a run on one line. */
export function readResult(id: string): string {
  return read(`accepted/${id}/stdout.txt`).trim().replaceAll(/\s+/g, " ");
}
