import { parseCLI } from "vitest/node";
import { type TestSet, testSets } from "./test-files.ts";

type TestArguments = {
  readonly paths: readonly string[];
  /** The sets from which files are selected. */
  readonly sets: readonly TestSet[];
  /** The arguments other than paths. */
  readonly options: readonly string[];
};

/** Reads the arguments of a test command. `--project` names its sets; otherwise a path or `TEST_ALL` selects from all sets. */
export function parseTestArguments(defaultSet: TestSet, args: readonly string[]): TestArguments {
  const parsed = parse(args);
  const paths = parsed.filter;
  // Only Vitest knows which options take a value, so it is asked whether each argument adds a path.
  const countPaths = (length: number) => parse(args.slice(0, length)).filter.length;
  const options = args.filter((_, index) => countPaths(index + 1) === countPaths(index));
  const projects = [parsed.options.project ?? []].flat();
  const namedSets = testSets.filter((set) => projects.some((project) => project.startsWith(set)));
  if (namedSets.length > 0) return { paths, options, sets: namedSets };
  const isOneSet = paths.length === 0 && process.env["TEST_ALL"] === undefined;
  return { paths, options, sets: isOneSet ? [defaultSet] : testSets };
}

function parse(args: readonly string[]): ReturnType<typeof parseCLI> {
  return parseCLI(["vitest", "run", ...args]);
}
