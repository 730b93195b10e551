import { statSync } from "node:fs";
import path from "node:path";
import { say } from "@receipts/command-line/terminal.ts";
import { CannotRun } from "@receipts/command-line/world.ts";
import { encodeManifest, type Run } from "@receipts/formats/engine/manifest.ts";
import { CannotPropose, type Proposal, proposeRun } from "../adding/propose-run.ts";
import { guardAgainstEdits, saveEdited } from "../ownership/edit-file.ts";
import { checkArtifacts } from "../ownership/run-files.ts";
import { type InputChoices, withInputChoices } from "../privacy/input-lists.ts";
import { withheldInputs } from "../privacy/withheld-inputs.ts";
import { artifactsFolder, inRoot, manifestPath, root } from "../project.ts";
import { providedByProject } from "../runs/provided-by-project.ts";
import { Unavailable } from "../runs/requirements.ts";
import { rerunAll } from "../runs/rerun-all.ts";
import { projectManifest } from "./project-manifest.ts";

export type AddOptions = InputChoices & {
  readonly title: string | undefined;
  readonly exit: number;
  readonly reads: readonly string[];
  readonly needs: readonly string[];
};

/**
 * Adds a command to the manifest, after running it to see what it reads and writes. Throws `CannotRun`
 * when that fails.
 */
export async function add(
  id: string,
  command: readonly string[],
  { title, exit, reads, needs, publish, withhold }: AddOptions,
): Promise<number> {
  const manifest = await projectManifest();
  const checkUnedited = guardAgainstEdits(manifestPath);
  const [program, ...args] = command;
  if (program === undefined)
    throw new CannotRun("add: the command is missing. Usage: receipts add ID -- COMMAND …");
  if (!/^[a-z0-9-]+(\/[a-z0-9-]+)+$/.test(id)) {
    throw new CannotRun(
      `add: invalid ID "${id}". Use lower-case words joined by / and -, such as cities/people.`,
    );
  }
  if (manifest.runs.some((run) => run.id === id)) {
    throw new CannotRun(`add: ${manifestPath} already has a run ${id}. Choose another ID.`);
  }
  const here = path.relative(root, process.cwd()).split(path.sep).join("/");
  const inProject = (name: string) => path.posix.join(here, name);
  const choices = { publish: publish.map(inProject), withhold: withhold.map(inProject) };
  const chosen = [...choices.publish, ...choices.withhold];
  const unusable = chosen.find(
    (name) =>
      name.startsWith("../") || !statSync(inRoot(name), { throwIfNoEntry: false })?.isFile(),
  );
  if (unusable !== undefined) {
    throw new CannotRun(
      `add: ${unusable} is not a file in the project. Pass --publish and --withhold the relative path of an input.`,
    );
  }
  const asked = {
    id,
    title: title ?? titleFrom(id),
    directory: here === "" ? "." : here,
    command: [program, ...args] satisfies Run["command"],
    exitCode: exit,
    reads: [...reads.map(inProject), ...chosen],
    needs,
  };
  const run = withInputChoices((await proposed(asked)).run, choices, manifest.runs);
  const runs = [...manifest.runs, run];
  checkUnedited();
  checkArtifacts([run], runs);
  saveEdited(manifestPath, encodeManifest({ ...manifest, runs }));
  tellOf(run);
  const withheld = withheldInputs(runs, root);
  for (const { name } of run.materials.filter((input) => withheld.has(input.name))) {
    say(
      `${name} is withheld: its content will not be published. ${manifestPath} will contain its digest, from which anyone who can read your repository can guess a short secret.`,
    );
  }
  await rerunAll({
    provided: await providedByProject(),
    only: (each) => each === id,
    twice: false,
    onJudged: () => undefined,
  });
  say(`\nReview its results in ${artifactsFolder}/${id}/. Then accept them: receipts accept ${id}`);
  return 0;
}

async function proposed(asked: Parameters<typeof proposeRun>[0]): Promise<Proposal> {
  try {
    return await proposeRun(asked, await providedByProject());
  } catch (error) {
    if (!(error instanceof CannotPropose || error instanceof Unavailable)) throw error;
    const advice =
      error instanceof CannotPropose && error.hasFix
        ? ""
        : " Use --reads FILE to add an input, or --exit N to expect a non-zero exit code.";
    throw new CannotRun(
      `add: ${asked.command.join(" ")}: ${error.message}\nNothing was added.${advice}`,
    );
  }
}

function tellOf({ materials, products, tools = [] }: Run): void {
  const list = (names: readonly string[]) => (names.length === 0 ? "nothing" : names.join(", "));
  say(`reads   ${list(materials.map(({ name }) => name))}`);
  say(`writes  ${list([...products.map(({ name }) => name), "standard output"])}`);
  say(`needs   ${list(tools.map(({ name, version }) => `${name} ${version}`))}`);
}

/** Turns `cities/most-people` into `Most people`. */
function titleFrom(id: string): string {
  const words = (id.split("/").at(-1) ?? id).replaceAll("-", " ");
  return `${words.slice(0, 1).toUpperCase()}${words.slice(1)}`;
}
