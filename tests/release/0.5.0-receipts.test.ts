import { appendFileSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { fixturePath, readTree } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { restoreProject } from "./restored-project.ts";
import { listLeaks } from "./stored-projects.ts";

const installed = installedPackages("receipts");
const openProject = () => restoreProject(installed, "0.5.0");
const readStored = (name: string) => readTree(fixturePath(`0.5.0/receipts/${name}`));

describe("a project created by release 0.5.0", () => {
  test("fails its rerun when an input changes, and accept updates a tracked output, an ignored output and three kinds of page", () => {
    const { inProject, receipts } = openProject();
    appendFileSync(inProject("sales.csv"), "West,7\n");
    receipts("rerun", 1);
    receipts("accept");
    const updated = Object.entries(readStored("project/docs")).map(([name, text]) => [
      name,
      text.replace("1610", "1617"),
    ]);
    expect(readTree(inProject("docs"))).toEqual({
      ...Object.fromEntries(updated),
      "ignored.txt": "1617\n",
    });
    expect(readFileSync(inProject("accepted/sales/rows/stdout.txt"), "utf8")).toBe("3\n");
  });

  test("still withholds the input of a removed run when a new run reads it", () => {
    const { inProject, receipts } = openProject();
    receipts("add donors/rows -- grep -c , donors.csv");
    receipts("accept donors/rows --publish stdout.txt");
    receipts("publish ../new-copy");
    const files = readTree(inProject("../new-copy"));
    expect(files["artifacts/donors/rows/stdout.txt"]).toBe("1\n");
    expect(files["artifacts/sales/region/stdout.txt"]).toBe("northern-lake-district\n");
    expect(listLeaks("0.5.0", files)).toEqual([]);
  });
});
