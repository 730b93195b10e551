import { readFileSync } from "node:fs";

const names = [
  ".gitignore",
  "accepted/pendulum/gravity/by-length.csv",
  "accepted/pendulum/gravity/gravity.svg",
  "accepted/pendulum/gravity/summary.json",
  "astro.config.mjs",
  "deploy-manifest.json",
  "gravity.py",
  "package.json",
  "src/layouts/page.astro",
  "src/pages/index.mdx",
  "swings.csv",
];

/**
 * Returns the files of the starter site by path. `scripts/pack/engine-bundle.ts` replaces this module with one that
 * contains them, because npm does not install a file named `.gitignore`.
 */
export function readStarterFiles(): Readonly<Record<string, string>> {
  const directory = `${import.meta.dirname}/../../examples/astro`;
  return Object.fromEntries(
    names.map((name) => [name, readFileSync(`${directory}/${name}`, "utf8")]),
  );
}
