import path from "node:path";
import { say } from "@receipts/command-line/terminal.ts";
import { CannotRun } from "@receipts/command-line/world.ts";
import { encodeManifest, type Run } from "@receipts/formats/engine/manifest.ts";
import { CannotPropose, type Proposal, proposeRun } from "../adding/propose-run.ts";
import { saveEdited } from "../ownership/edit-file.ts";
import { checkArtifacts } from "../ownership/run-files.ts";
import { artifactsFolder, manifestPath, root } from "../project.ts";
import { providedByProject } from "../runs/provided-by-project.ts";
import { Unavailable } from "../runs/requirements.ts";
import { rerunAll } from "../runs/rerun-all.ts";
import { projectManifest } from "./project-manifest.ts";

export type AddOptions = {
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
  { title, exit, reads, needs }: AddOptions,
): Promise<number> {
  const manifest = await projectManifest();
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
  const asked = {
    id,
    title: title ?? titleFrom(id),
    directory: here === "" ? "." : here,
    command: [program, ...args] satisfies Run["command"],
    exitCode: exit,
    reads: reads.map((name) => path.posix.join(here, name)),
    needs,
  };
  const { run } = await proposed(asked);
  const runs = [...manifest.runs, run];
  checkArtifacts([run], runs);
  saveEdited(manifestPath, encodeManifest({ ...manifest, runs }));
  tellOf(run);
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
    throw new CannotRun(
      `add: ${asked.command.join(" ")}: ${error.message}\nNothing was added. Use --reads FILE to add an input, or --exit N to expect a non-zero exit code.`,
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
