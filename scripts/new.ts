import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { command } from "@receipts/command-line/command-table.ts";
import { printError, printLine } from "@receipts/command-line/terminal.ts";
import { encodeManifest, type Manifest } from "@receipts/formats/engine/manifest.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import { inRoot, manifestPath } from "receipts/project.ts";
import { readManifest } from "receipts/runs/index.ts";
import { createDemoPlan, createPostPlan, type ScaffoldPlan } from "./new/plan.ts";
import { runAsScript } from "./run-command.ts";

await runAsScript(
  command({
    name: "new",
    description:
      "Creates a post or a demo in each language with a template and registers it in deploy-manifest.json.",
    notes: `A post is content/posts/LANGUAGE/NAME.mdx, showing the receipt of a run.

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
        description: "the run that the post shows (default: the first run in the manifest)",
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
  const existingFiles = [...plan.value.files.keys()].filter((file) => existsSync(inRoot(file)));
  if (existingFiles.length > 0)
    return fail(
      `new: ${existingFiles.join(", ")} already exists. Choose another name. Nothing was created.`,
    );
  await writePlan(plan.value);
  printLine(kind === "post" ? formatPostNextSteps(name) : formatDemoNextSteps(name));
  return 0;
}

async function planPost(
  name: string,
  id: string | undefined,
  manifest: Manifest,
): Promise<Result<ScaffoldPlan, string>> {
  const run = manifest.runs.find((each) => id === undefined || each.id === id);
  if (run === undefined)
    return failure(`new: unknown run ${id ?? ""}. See ${manifestPath} for the run IDs.`);
  return success(
    await createPostPlan(name, { run, date: new Date().toISOString().slice(0, 10) }, manifest),
  );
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
  await writeFile(inRoot(manifestPath), encodeManifest(manifest));
  printLine(`changed  ${manifestPath}`);
}

function formatPostNextSteps(name: string): string {
  return `
Write the post in each language. \`npm run dev\` previews it at /en/blog/${name}/.`;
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
