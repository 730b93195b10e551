/** A Vitest project: test files that load the same code, and so share their workers. */
export type TestProject = {
  readonly name: string;
  /** A glob without `.test.ts`. A file belongs to the first project that matches it. */
  readonly files: string;
  /** Tests that start many processes need a small heap: each start forks the worker, at a cost that grows with its memory. */
  readonly heap: "small" | "large";
  /** The tests wait more than half of their time, for an application or for background queries. */
  readonly mostlyWaits?: true;
  /** The tests mock a module, which requires Vite. */
  readonly needsVite?: true;
};

export const testProjects: readonly TestProject[] = [
  { name: "vite", files: "solver/bosatsu/package-interface", heap: "large", needsVite: true },
  { name: "engine", files: "engine/**/*", heap: "small" },
  { name: "site", files: "tests/{site/**/*,release/share-links}", heap: "large" },
  { name: "deploy", files: "tests/{deploy,packages,repository}/**/*", heap: "small" },
  { name: "commands", files: "{bench,scripts,tests}/**/*", heap: "small" },
  { name: "race", files: "solver/race/**/*", heap: "small", mostlyWaits: true },
  { name: "others", files: "{integrations,ledger,lib,site,solver}/**/*", heap: "large" },
];
