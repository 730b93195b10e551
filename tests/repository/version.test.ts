import { globSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import project from "../../package.json" with { type: "json" };
import { inRoot } from "../../scripts/common/paths.ts";

type Manifest = {
  readonly name: string;
  readonly version: string;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
};

const readText = (...parts: readonly string[]) => readFileSync(inRoot(...parts), "utf8");
const readManifest = (directory: string): Manifest =>
  JSON.parse(readText(directory, "package.json"));

// Skip the placeholder package for sharp, because it has the version that Astro requires instead of the project's
// version.
const workspaces = project.workspaces.filter((directory) => !directory.endsWith("/sharp"));
const ownNames = new Set(workspaces.map((directory) => readManifest(directory).name));

/** Lists a package's own version and the versions of the workspaces that it depends on. */
function listVersions({ version, dependencies, devDependencies }: Manifest): readonly string[] {
  const allDependencies = Object.entries({ ...dependencies, ...devDependencies });
  return [
    version,
    ...allDependencies.flatMap(([name, requiredVersion]) =>
      ownNames.has(name) ? [requiredVersion] : [],
    ),
  ];
}

test.each(["", ...workspaces, "integrations/vscode"])(
  "the package.json in '%s' has the project's version",
  (directory) => {
    expect([...new Set(listVersions(readManifest(directory)))]).toEqual([project.version]);
  },
);

test("the lock file has the project's version for every workspace", () => {
  const { version, packages } = JSON.parse(readText("package-lock.json"));
  const versions = ["", ...workspaces].flatMap((directory) => listVersions(packages[directory]));
  expect([...new Set([version, ...versions])]).toEqual([project.version]);
});

test("the manuals name archives without a version", () => {
  const pages = globSync(["README.md", "docs/**/*.md", "examples/*/README.md"], { cwd: inRoot() });
  const archives = pages.flatMap((page) =>
    [...readText(page).matchAll(/[\w.-]+\.(?:tgz|vsix)/g)].map(([name]) => ({ page, name })),
  );
  expect(archives).not.toEqual([]);
  expect(archives.filter(({ name }) => /\d\.\d/.test(name))).toEqual([]);
});

test("the changelog starts with the project's version", () => {
  expect(/^## (.+)$/m.exec(readText("CHANGELOG.md"))?.[1]).toBe(project.version);
});
