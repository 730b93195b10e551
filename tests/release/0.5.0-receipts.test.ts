import { hash } from "node:crypto";
import { appendFileSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { fixturePath, fixtureText, readTree } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { restoreProject } from "./restored-project.ts";

const installed = installedPackages("receipts");
const openProject = () => restoreProject(installed, "0.5.0", { REGION: "northern-lake-district" });
const readStored = (name: string) => readTree(fixturePath(`0.5.0/receipts/${name}`));

/** Lists the files with a line or a digest of a private file. The withheld streams each hold one line of staff.csv. */
function listLeaks(files: Readonly<Record<string, string>>): readonly string[] {
  const secrets = ["staff.csv", "drafts/plan.txt", "donors.csv"]
    .map((name) => fixtureText(`0.5.0/receipts/project/${name}`))
    .flatMap((text) => [text, ...text.split(/(?<=\n)/)])
    .flatMap((text) => [text.trimEnd(), hash("sha256", text)]);
  return Object.entries(files)
    .filter(([, text]) => secrets.some((secret) => text.includes(secret)))
    .map(([name]) => name);
}

describe("a project created by release 0.5.0", () => {
  test("reproduces its results, and accept changes no output or figure", () => {
    const { inProject, receipts } = openProject();
    receipts("rerun");
    receipts("accept");
    expect(readTree(inProject("accepted"))).toEqual(readStored("project/accepted"));
    expect(readTree(inProject("docs"))).toMatchObject(readStored("project/docs"));
  });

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

  test("republishes over its published copy without a withheld file, a withheld stream or an unread input", () => {
    const { inProject, receipts } = openProject();
    receipts("publish ../published");
    const files = readTree(inProject("../published"));
    expect(files["execution.json"]).not.toBe(readStored("published")["execution.json"]);
    expect(files["artifacts/sales/region/stdout.txt"]).toBe("northern-lake-district\n");
    expect(listLeaks(files)).toEqual([]);
  });

  test("still withholds the input of a removed run when a new run reads it", () => {
    const { inProject, receipts } = openProject();
    receipts("add donors/rows -- grep -c , donors.csv");
    receipts("accept");
    receipts("publish ../new-copy");
    const files = readTree(inProject("../new-copy"));
    expect(files["artifacts/donors/rows/stdout.txt"]).toBe("1\n");
    expect(listLeaks(files)).toEqual([]);
  });
});

test("a copy published by release 0.5.0 passes the audit, and --rerun --allow-partial reruns two of its five runs", () => {
  const { receipts } = openProject();
  receipts("audit ../published");
  const partial = receipts("audit ../published --rerun --allow-partial --format json");
  expect(JSON.parse(partial)).toMatchObject({ runs: 5, reran: 2, problems: [] });
});
