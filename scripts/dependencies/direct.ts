import * as z from "zod";

export const lockSchema = z.object({
  packages: z.record(
    z.string(),
    z.object({
      link: z.boolean().optional(),
      hasInstallScript: z.boolean().optional(),
      dependencies: z.record(z.string(), z.string()).optional(),
      devDependencies: z.record(z.string(), z.string()).optional(),
      optionalDependencies: z.record(z.string(), z.string()).optional(),
      peerDependencies: z.record(z.string(), z.string()).optional(),
    }),
  ),
});

/** The file that explains why the project needs each direct dependency. */
export const reasonsFile = "scripts/dependencies/reasons.json";

/**
 * Returns a message for each direct dependency without a reason, and for each reason without a dependency. Throws a
 * zod error on malformed input.
 */
export function findReasonProblems(lock: unknown, reasons: unknown): readonly string[] {
  const explained = Object.keys(z.record(z.string(), z.string().min(1)).parse(reasons));
  const direct = listDirectDependencies(lock);
  return [
    ...direct
      .filter((name) => !explained.includes(name))
      .map((name) => `${name} has no reason. Add one to ${reasonsFile}`),
    ...explained
      .filter((name) => !direct.includes(name))
      .map((name) => `${name} is no longer a dependency. Remove it from ${reasonsFile}`),
  ];
}

/** Lists the packages that our workspaces depend on, except other workspaces. */
function listDirectDependencies(lock: unknown): readonly string[] {
  const { packages } = lockSchema.parse(lock);
  const names = Object.entries(packages)
    .filter(([location]) => !location.includes("node_modules/"))
    .flatMap(([, each]) => [each.dependencies, each.devDependencies, each.optionalDependencies])
    .flatMap((group) => Object.keys(group ?? {}))
    .filter((name) => packages[`node_modules/${name}`]?.link !== true);
  return [...new Set(names)].sort();
}
