import path from "node:path";
import { expect, test } from "vitest";
import { fixturePath, readTree } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { buildProject, deployProject, listResults } from "./project-site.ts";
import { restoreProject } from "./restored-project.ts";
import { getStoredProject, listLeaks } from "./stored-projects.ts";
import type { StoredSite } from "./stored-sites.ts";

/** Registers a test that builds each of these sites with the current packages, and compares it with its published copy. */
export function testProjectPages(sites: readonly StoredSite[]): void {
  const installed = installedPackages("receipts");

  test.for(sites)(
    "the project of release $release builds the same files, outputs and figures, without its private data",
    async ({ release, base = "/blog/", usesWorkflows, posts = [], figures, prepare, check }) => {
      const project = restoreProject(installed, release);
      prepare?.(project);
      const build = usesWorkflows ? deployProject : buildProject;
      const site = await build(project.inProject("."), base);
      const published = fixturePath(`${release}/receipts/published`);

      const files = readTree(site);
      // The names in _astro/ contain digests.
      const released = Object.keys(readTree(published)).filter(
        (name) => !name.startsWith("_astro/"),
      );
      expect(released.filter((name) => !(name in files))).toEqual([]);
      const readOutputs = (directory: string) =>
        readTree(path.join(directory, "receipts/artifacts"));
      expect(readOutputs(site)).toEqual(readOutputs(published));
      expect(listLeaks(release, files)).toEqual([]);

      expect(JSON.parse(project.receipts(`audit ${site} --format json`))).toMatchObject({
        figures: figures ?? getStoredProject(release).report?.["figures"],
      });
      for (const post of posts) {
        expect(listResults(site, post)).not.toEqual([]);
        expect(listResults(site, post)).toEqual(listResults(published, post));
      }
      check?.({ ...project, site, files });
    },
  );
}
