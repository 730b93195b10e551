import { hash } from "node:crypto";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import { addVersion } from "@receipts/formats/site/downloads.ts";
import { expect, test } from "vitest";
import project from "../../package.json" with { type: "json" };
import { inRoot } from "../../scripts/common/paths.ts";
import { createStepRunner, findStep, getJob } from "./workflow-steps.ts";

const scratch = createTemporaryDirectory(path.join(os.tmpdir(), "receipts-release-"));
const runAndRecord = createStepRunner(scratch);

/** The archives in the table of the install manual. */
const archives = (
  readFileSync("docs/install.md", "utf8").match(/(?<=^\| `)[\w-]+\.tgz/gm) ?? []
).toSorted();

/** Runs the step that follows `npm run pack`, and returns the directory that the job uploads. */
function collectArchives(): string {
  const directory = mkdtempSync(path.join(scratch, "pack-"));
  const packages = path.join(directory, "build/packages");
  mkdirSync(packages, { recursive: true });
  for (const name of archives.flatMap((archive) => [archive, addVersion(archive, "1.2.3")]))
    writeFileSync(path.join(packages, name), name);
  expect(runAndRecord(findStep("release.yml", "pack", "sha256sum"), directory).ok).toBe(true);
  return path.join(directory, String(getJob("release.yml", "pack").steps.at(-1)?.with?.["path"]));
}

function publish(directory: string, releasedTags: string) {
  const { ok, calls } = runAndRecord(findStep("release.yml", "publish", "gh release"), directory, {
    ANSWER: releasedTags,
    GH_REPO: "nobody/receipts",
    GITHUB_REF_NAME: "v1.2.3",
  });
  return { ok, writes: calls.filter((call) => call.startsWith("gh release")) };
}

test("a release is published only after its checks have passed", () => {
  const job = getJob("release.yml", "publish");
  expect([job.needs, job.if]).toEqual([["check", "pack"], undefined]);
});

test.for([
  [`v${project.version}`, true],
  ["v0.0.1", false],
] as const)("the tag %s matches the packages' version: %s", ([tag, isAccepted]) => {
  const step = findStep("release.yml", "pack", "package.json");
  expect(runAndRecord(step, inRoot(), { GITHUB_REF_NAME: tag }).ok).toBe(isAccepted);
});

test("a release has each archive of the install manual, and its checksum", () => {
  expect(archives).toHaveLength(4);
  const directory = collectArchives();
  expect(readdirSync(directory).sort()).toEqual(["SHA256SUMS", ...archives]);
  const checksums = readFileSync(path.join(directory, "SHA256SUMS"), "utf8");
  for (const name of archives) expect(checksums).toContain(`${hash("sha256", name)}  ${name}\n`);

  const { ok, writes } = publish(directory, "v1.2.2\nv1.2.30\n");
  expect([ok, writes]).toEqual([true, [expect.stringContaining("create v1.2.3 --verify-tag")]]);
  for (const name of [" SHA256SUMS", ...archives]) expect(writes[0]).toContain(name);
});

test("a tag that already has a release fails, and changes nothing", () => {
  expect(publish(collectArchives(), "v1.2.4\nv1.2.3\n")).toEqual({ ok: false, writes: [] });
});

test("an archive that differs from its checksum is not published", () => {
  const directory = collectArchives();
  writeFileSync(path.join(directory, "yichus.tgz"), "other");
  expect(publish(directory, "")).toEqual({ ok: false, writes: [] });
});
