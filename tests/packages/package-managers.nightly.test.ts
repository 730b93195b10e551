import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { getPackageFileName } from "@receipts/formats/site/downloads.ts";
import { expect, onTestFinished, test } from "vitest";
import { getPackage } from "./packed.ts";
import { runScript, userEnvironment } from "./pages-runner.ts";

// The package managers come from the registry, as Astro does.

test.for([
  ["pnpm@12.31.0", "pnpm", "pnpm exec"],
  ["yarn@1.22.22", "yarn", "yarn run"],
  ["@yarnpkg/cli-dist@4.19.0", "yarn", "yarn run"],
] as const)(
  "after an install with %s, init --site writes a blog that its workflow installs, builds and audits",
  async ([release, manager, exec]) => {
    const scratch = mkdtempSync(path.join(tmpdir(), "package-manager-"));
    onTestFinished(() => rmSync(scratch, { recursive: true, force: true }));
    await runScript(scratch, `npm install --prefix tools ${release}`);
    const site = path.join(scratch, "site");
    mkdirSync(site);
    for (const name of ["receipts", "@receipts/astro"] as const)
      writeFileSync(path.join(site, getPackageFileName(name)), (await getPackage(name)).bytes);
    const variables = {
      PATH: `${scratch}/tools/node_modules/.bin:${userEnvironment.PATH}`,
      // Yarn 1 would install an earlier archive of the same name from its cache.
      YARN_CACHE_FOLDER: path.join(scratch, "cache"),
    };
    const run = (script: string) => runScript(site, script, variables);

    await run(`echo {} > package.json; ${manager} add ./*.tgz`);
    const output = await run(`${exec} receipts init --site`);
    const [, steps = ""] = /terminal:\n(.*\n).* run preview\n/s.exec(output) ?? [];
    expect(steps, output).toContain(`  ${manager} install\n`);
    await run(steps);

    const workflow = readFileSync(path.join(site, ".github/workflows/receipts-pages.yml"), "utf8");
    const [job = ""] = workflow.split("\n  deploy:");
    const [setup, ...commands] = job.match(/(?<=- run: ).*/g) ?? [];
    expect(setup).toBe(`npm install --global ${release}`);
    await run(
      `rm -r node_modules; ORIGIN=https://example.org; BASE_PATH=/blog; ${commands.join(" && ")}`,
    );
    expect(readFileSync(path.join(site, "dist/index.html"), "utf8")).toContain('href="/blog/');
    await run(`SITE_DIRECTORY=dist; ${/.* --format json/.exec(job)} > audit.json`);
    expect(JSON.parse(readFileSync(path.join(site, "audit.json"), "utf8"))).toMatchObject({
      problems: [],
    });
  },
);
