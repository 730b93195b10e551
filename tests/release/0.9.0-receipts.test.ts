import { expect, test } from "vitest";
import { installedPackages } from "./installed-packages.ts";
import { restoreProject } from "./restored-project.ts";

const installed = installedPackages("receipts");

test("audit --rerun names the three recorded runs of a site that release 0.9.0 published", () => {
  const { receipts } = restoreProject(installed, "0.9.0");
  const notChecked: { run?: string }[] = JSON.parse(
    receipts("audit ../published --rerun --format json"),
  ).notChecked;
  expect(notChecked.flatMap(({ run }) => run ?? []).sort()).toEqual([
    "laps/best",
    "laps/time",
    "notes",
  ]);
});
