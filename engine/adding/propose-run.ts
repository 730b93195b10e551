import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { root } from "../project.ts";
import { type Execution, execute } from "../runs/execute.ts";
import { deniedFeature } from "../runs/starting/node.ts";
import { type Provided, programsOf } from "../runs/starting/provided.ts";
import { installedVersion } from "../runs/tools.ts";
import { mediaTypeOf } from "./media-type.ts";
import { namedFiles } from "./named-files.ts";

/** The arguments of `receipts add`. */
export type Asked = {
  readonly id: string;
  readonly title: string;
  readonly directory: string;
  readonly command: Run["command"];
  readonly exitCode: number;
  /** Input files that cannot be discovered from the command or its errors. */
  readonly reads: readonly string[];
  /** Further programs that it starts. */
  readonly needs: readonly string[];
};

export type Proposal = { readonly run: Run; readonly execution: Execution };

/** No manifest row can be derived from the command. The message says why. */
export class CannotPropose extends Error {
  /** True if the message names the fix itself. */
  readonly hasFix: boolean;

  constructor(message: string, { hasFix = false } = {}) {
    super(message);
    this.hasFix = hasFix;
  }
}

/** A program may miss one file after the other. */
const triesMax = 100;

/**
 * Derives a manifest row from a command. Runs it in an empty folder with the files that its arguments
 * name, adds each project file that it reports missing, and declares what it wrote. Throws
 * `CannotPropose` when it exits with another status than expected and names no further file.
 */
export async function proposeRun(asked: Asked, provided: Provided): Promise<Proposal> {
  const { command, directory } = asked;
  const materials = new Set([...asked.reads, ...namedFiles(command.join("\n"), directory)]);
  for (let tries = 0; tries < triesMax; tries += 1) {
    const run = rowOf(asked, materials);
    const execution = await execute(run, (await programsOf([run], provided)).of(run));
    const said = inProject(`${execution.stderr}\n${execution.stdout}`);
    if (execution.exitCode === asked.exitCode && !said.includes("ERR_ACCESS_DENIED")) {
      return { run: withProducts(run, execution), execution };
    }
    const denied = deniedFeature(said);
    if (denied !== undefined) throw new CannotPropose(denied, { hasFix: true });
    const endings = [...new Set([...materials].map((name) => path.extname(name)))];
    const missed = namedFiles(said, directory, endings).filter((name) => !materials.has(name));
    if (missed.length === 0) throw new CannotPropose(sentence(asked, execution));
    for (const name of missed) materials.add(name);
  }
  throw new CannotPropose(`inputs are still missing after ${triesMax} attempts`);
}

/** Replaces the temporary folder in a program's output by the project's root. */
function inProject(said: string): string {
  return said.replaceAll(/[^\s'"]*\/receipts-\w{6}\/run\//g, `${root}/`);
}

function rowOf(asked: Asked, materials: ReadonlySet<string>): Run {
  const { id, title, directory, command, exitCode, needs } = asked;
  const tools = [command[0], ...needs].flatMap((name) => {
    const version = name.includes("/") ? undefined : installedVersion(name);
    // Pin major and minor only: patch releases should give the same results.
    return version === undefined
      ? []
      : [{ name, version: version.split(".").slice(0, 2).join(".") }];
  });
  return {
    id,
    title: { en: title },
    directory,
    command,
    exitCode,
    materials: [...materials].sort().map((name) => ({ name })),
    products: [],
    byproducts: [{ name: "stdout" }, { name: "stderr" }],
    requires: [],
    ...(tools.length === 0 ? {} : { tools }),
    pages: [],
  };
}

function withProducts(run: Run, { undeclared }: Execution): Run {
  const changed = undeclared.filter((name) => run.materials.some((each) => each.name === name));
  if (changed.length > 0) {
    throw new CannotPropose(
      `the command modifies its input ${changed.join(", ")}. Write the output to another file.`,
    );
  }
  const names = undeclared.map((name) => path.posix.relative(run.directory, name));
  const outside = names.filter((name) => name.startsWith("../"));
  if (outside.length > 0) {
    throw new CannotPropose(
      `the command writes ${outside.join(", ")}. Outputs must be inside the current directory.`,
    );
  }
  return { ...run, products: names.map((name) => ({ name, mediaType: mediaTypeOf(name) })) };
}

function sentence({ exitCode: wanted }: Asked, { exitCode, stderr, stdout }: Execution): string {
  const said = `${stderr}${stdout}`.trim();
  return `exited with code ${exitCode}, expected ${wanted}${said === "" ? "" : `:\n${said}`}`;
}
