import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { parse } from "yaml";
import { z } from "zod";
import { inRoot } from "../common/paths.ts";

const scalars = z.record(z.string(), z.union([z.string(), z.number(), z.boolean()]));
const permissionsSchema = z.record(z.string(), z.enum(["read", "write", "none"]));

const stepSchema = z.strictObject({
  id: z.string().optional(),
  name: z.string().optional(),
  if: z.string().optional(),
  uses: z.string().optional(),
  run: z.string().optional(),
  with: scalars.optional(),
  env: scalars.optional(),
  "continue-on-error": z.boolean().optional(),
});

const jobSchema = z.strictObject({
  uses: z.string().optional(),
  needs: z
    .union([z.string(), z.array(z.string())])
    .transform((needs) => (typeof needs === "string" ? [needs] : needs))
    .optional(),
  if: z.string().optional(),
  strategy: z
    .strictObject({
      "fail-fast": z.boolean().optional(),
      matrix: z.record(z.string(), z.union([z.string(), z.array(z.string())])),
    })
    .optional(),
  "continue-on-error": z.boolean().optional(),
  "runs-on": z.string().optional(),
  "timeout-minutes": z.int().optional(),
  permissions: permissionsSchema,
  outputs: z.record(z.string(), z.string()).optional(),
  environment: z.strictObject({ name: z.string(), url: z.string() }).optional(),
  steps: z.array(stepSchema).default([]),
});

const workflowSchema = z.strictObject({
  name: z.string(),
  on: z.record(z.string(), z.unknown()),
  permissions: permissionsSchema,
  concurrency: z.strictObject({
    group: z.string(),
    "cancel-in-progress": z.union([z.boolean(), z.string()]),
  }),
  env: scalars.optional(),
  jobs: z.record(z.string(), jobSchema),
});

const actionSchema = z.strictObject({
  name: z.string(),
  description: z.string(),
  inputs: z.record(
    z.string(),
    z.strictObject({ description: z.string(), default: z.string().default("") }),
  ),
  outputs: z.record(z.string(), z.strictObject({ description: z.string(), value: z.string() })),
  runs: z.strictObject({
    using: z.literal("composite"),
    steps: z.array(
      stepSchema.extend({ shell: z.literal("bash"), "working-directory": z.string().optional() }),
    ),
  }),
});

export type WorkflowStep = z.infer<typeof stepSchema>;
export type CompositeAction = z.infer<typeof actionSchema>;
export type WorkflowJob = z.infer<typeof jobSchema>;
export type Workflow = z.infer<typeof workflowSchema>;

const workflowDirectory = inRoot(".github", "workflows");

/** Returns the names of the committed workflows, such as `deploy.yml`, sorted. */
export function listWorkflows(): readonly string[] {
  return readdirSync(workflowDirectory).sort();
}

/** Reads a committed workflow. Throws on a key that our workflows do not use. */
export function readWorkflow(name: string): { readonly text: string; readonly workflow: Workflow } {
  const text = readFileSync(`${workflowDirectory}/${name}`, "utf8");
  return { text, workflow: workflowSchema.parse(parse(text)) };
}

/** Returns whether a job has a write permission, and so cannot run locally. */
export function needsGitHub({ permissions }: Pick<WorkflowJob, "permissions">): boolean {
  return Object.values(permissions).includes("write");
}

/** Reads a directory's `action.yml`. Throws on a key that ours does not use. */
export function readAction(directory: string): CompositeAction {
  return actionSchema.parse(parse(readFileSync(path.join(directory, "action.yml"), "utf8")));
}
