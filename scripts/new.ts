import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { command } from "@receipts/command-line/command-table.ts";
import { printError, printLine } from "@receipts/command-line/terminal.ts";
import { encodeCurrentManifest, type Manifest } from "@receipts/formats/engine/manifest.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import { acceptedDirectory, inRoot, manifestPath } from "receipts/project.ts";
import { readManifest } from "receipts/runs/index.ts";
import { runAsScript } from "./common/run-command.ts";
import { createDemoPlan, createPostPlan, listPostFiles, type ScaffoldPlan } from "./new/plan.ts";
import { findFirstFigure, isUnacceptedAddition, selectPostRun } from "./new/post-run.ts";

await runAsScript(
  command({
    name: "new",
    description:
      "Creates a post or a demo in each language with a template and registers it in deploy-manifest.json.",
    notes: `A post is content/posts/LANGUAGE/NAME.mdx, showing the receipt of a run and its
first number. If the run comes from \`receipts add\` and has no accepted result
yet, its first result is accepted.

A demo is content/demos/NAME/ with working Bosatsu sources and a batch,
content/notes/LANGUAGE/NAME.mdx, and the run NAME/sample.

Exit codes: 0 created; 2 nothing was created.`,
    operands: {
      kind: { description: "post or demo" },
      name: { description: "lowercase words joined by hyphens; becomes part of the URL" },
    },
    flags: {
      run: {
        valueName: "id",
        description:
          "the run that the post shows (default: the run from `receipts add` that no page shows yet)",
      },
    },
    run: ({ kind, name, run }) => scaffold(kind, name, run),
  }),
);

async function scaffold(kind: string, name: string, runId: string | undefined): Promise<number> {
  if (kind !== "post" && kind !== "demo") {
    return fail(
      `new: unknown kind "${kind}". Run \`npm run new -- post NAME\` or \`npm run new -- demo NAME\`.`,
    );
  }
  if (!/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/.test(name)) {
    return fail(
      `new: "${name}" is not a valid name. Use lowercase words joined by hyphens, such as fruit-shelf.`,
    );
  }
  const { manifest } = await readManifest();
  const plan =
    kind === "post" ? await planPost(name, runId, manifest) : await planDemo(name, manifest);
  if (!plan.ok) return fail(plan.error);
  const conflict = findConflict([...plan.value.files.keys()]);
  if (conflict !== undefined) return fail(conflict);
  await writePlan(plan.value);
  printLine(kind === "post" ? formatPostNextSteps(name) : formatDemoNextSteps(name));
  return 0;
}

async function planPost(
  name: string,
  id: string | undefined,
  manifest: Manifest,
): Promise<Result<ScaffoldPlan, string>> {
  const conflict = findConflict(listPostFiles(name));
  if (conflict !== undefined) return failure(conflict);
  const selected = selectPostRun(manifest.runs, id);
  if (!selected.ok) return failure(`new: ${selected.error} Nothing was created.`);
  if (isUnacceptedAddition(selected.value) && !acceptRun(selected.value.id)) {
    return failure(`new: ${selected.value.id} could not be accepted. Nothing was created.`);
  }
  // Accepting changes the manifest, and can change the run's outputs.
  const { manifest: current } = await readManifest();
  const run = current.runs.find((each) => each.id === selected.value.id) ?? selected.value;
  const figure = findFirstFigure(run, inRoot(acceptedDirectory, run.id));
  const date = new Date().toISOString().slice(0, 10);
  return success(await createPostPlan(name, { run, date, figure }, current));
}

/** Runs `npm run accept` for one run. Returns whether its result was accepted. */
function acceptRun(id: string): boolean {
  printLine(`${id} has no accepted result. Accepting its first one.`);
  const args = [...process.execArgv, inRoot("scripts", "accept.ts"), id];
  return spawnSync(process.execPath, args, { stdio: "inherit" }).status === 0;
}

/** Returns an error message if any of the files exists. */
function findConflict(files: readonly string[]): string | undefined {
  const existingFiles = files.filter((file) => existsSync(inRoot(file)));
  if (existingFiles.length === 0) return undefined;
  return `new: ${existingFiles.join(", ")} already exists. Choose another name. Nothing was created.`;
}

async function planDemo(name: string, manifest: Manifest): Promise<Result<ScaffoldPlan, string>> {
  if (manifest.runs.some(({ id }) => id.startsWith(`${name}/`))) {
    return failure(
      `new: ${manifestPath} already has runs under ${name}. Choose another name. Nothing was created.`,
    );
  }
  return success(await createDemoPlan(name, (await findHighestDemoOrder()) + 1, manifest));
}

/** Returns the highest `order` in the front matter of the demo pages. */
async function findHighestDemoOrder(): Promise<number> {
  const directory = inRoot("content", "notes", "en");
  const files = (await readdir(directory)).sort();
  const texts = await Promise.all(
    files.map((file) => readFile(path.join(directory, file), "utf8")),
  );
  const orders = texts
    .filter((text) => /^kind: demo$/m.test(text))
    .map((text) => Number(/^order: (\d+)$/m.exec(text)?.[1] ?? 0));
  return Math.max(0, ...orders);
}

async function writePlan({ files, manifest }: ScaffoldPlan): Promise<void> {
  for (const [file, text] of files) {
    await mkdir(path.dirname(inRoot(file)), { recursive: true });
    await writeFile(inRoot(file), text);
    printLine(`made     ${file}`);
  }
  await writeFile(inRoot(manifestPath), encodeCurrentManifest(manifest));
  printLine(`changed  ${manifestPath}`);
}

function formatPostNextSteps(name: string): string {
  return `
Write the post in content/posts/en/${name}.mdx. The Japanese file is optional:
translate the post there, or delete the file to show the English text instead.
\`npm run dev\` previews the post at /en/blog/${name}/, and \`npm run build\` builds the site with it.`;
}

function formatDemoNextSteps(name: string): string {
  return `
1. \`npm run dev\` previews the demo at /en/demos/${name}/ and reruns it when a source changes.
2. \`npm run accept -- ${name}/sample\` accepts its result.
3. \`npm run build\` builds the site with it.`;
}

function fail(message: string): number {
  printError(message);
  return 2;
}
