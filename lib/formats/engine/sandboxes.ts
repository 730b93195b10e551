import { z } from "zod";
import { encodeWith } from "../json/encode-with.ts";
import { tryParseJson } from "../json/try-parse-json.ts";

/**
 * The isolation that a run had. `node` is Node's permission model. With `none`, the only isolation is that the run has
 * its own temporary directory.
 */
export const sandboxSchema = z.enum(["bubblewrap+node", "bubblewrap", "node", "none"]);

/** The names of the programs that a traced run started and of the libraries that it loaded, sorted. */
export const softwareSchema = z.strictObject({
  programs: z.array(z.string()),
  libraries: z.array(z.string()),
  /** Those that the dynamic linker loaded, such as `libz`. */
  sharedLibraries: z.array(z.string()),
});

export type Software = z.infer<typeof softwareSchema>;

/** The sandbox and software of each executed run. This depends on the machine, so the document is not reproducible. */
export const sandboxesSchema = z.strictObject({
  schema: z.literal("receipts.sandboxes/1"),
  runs: z.array(
    z.strictObject({ id: z.string(), sandbox: sandboxSchema, software: softwareSchema.optional() }),
  ),
});

export type Sandbox = z.infer<typeof sandboxSchema>;

export type RunEnvironment = {
  readonly sandbox?: Sandbox | undefined;
  readonly software?: Software | undefined;
};

/**
 * The document's file name. It is stored beside `rerun.json`, and in the output of each shard of a build that is split
 * across machines.
 */
export const sandboxesFileName = "sandboxes.json";

/** Encodes the sandboxes in the order of their run IDs. Leaves out a run whose sandbox is not known. */
export function encodeSandboxes(
  sandboxes: Iterable<readonly [string, RunEnvironment | undefined]>,
): string {
  const sorted = [...sandboxes].sort(([left], [right]) => (left < right ? -1 : 1));
  const runs = sorted.flatMap(([id, { sandbox, software } = {}]) =>
    sandbox === undefined ? [] : [{ id, sandbox, ...(software && { software }) }],
  );
  return encodeWith(sandboxesSchema, { schema: "receipts.sandboxes/1", runs });
}

/**
 * Returns the sandbox and software by run ID. A missing or corrupt document gives an empty map, so that no run is
 * wrongly reported as sandboxed.
 */
export function decodeEnvironments(text: string | undefined): ReadonlyMap<string, RunEnvironment> {
  return new Map(decodeRuns(text).map(({ id, ...environment }) => [id, environment]));
}

function decodeRuns(text: string | undefined): z.infer<typeof sandboxesSchema>["runs"] {
  return sandboxesSchema.safeParse(tryParseJson(text ?? "")).data?.runs ?? [];
}
