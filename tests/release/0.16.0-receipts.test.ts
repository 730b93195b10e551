import { appendFileSync, existsSync, readFileSync, rmSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { fixtureText, readTree } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { restoreProject } from "./restored-project.ts";
import { runScript } from "./support.ts";

const installed = installedPackages("receipts");

async function openProject() {
  const project = restoreProject(installed, "0.16.0");
  await runScript(
    project.inProject("."),
    "git init -q && git add -A && git -c user.name=Test -c user.email=test@example.com commit -qm Start",
  );
  return project;
}

const listFilesWith = (text: string, directory: string) =>
  Object.entries(readTree(directory)).flatMap(([name, content]) =>
    content.includes(text) ? [name] : [],
  );

describe("a project with copies of private rows, created by release 0.16.0", () => {
  test("does not warn about the .env file that its author published", async () => {
    const { inProject } = await openProject();
    const { status, stdout, stderr } = installed.run("receipts", ["accept"], inProject("."));
    expect(status).toBe(0);
    expect(stdout + stderr).not.toContain("units.env");
  });

  test("publishes a new private row only in the copy that has consent", async () => {
    const { inProject, receipts } = await openProject();
    appendFileSync(inProject("staff.csv"), "Person40 Example,p40@example.com,45480\n");
    receipts("accept", 1);
    receipts("accept roster --publish roster.csv");
    receipts("accept count --publish stdout.txt");
    receipts("publish ../copy");
    expect(listFilesWith("p40@example.com", inProject("accepted"))).toEqual(["roster/roster.csv"]);
    expect(listFilesWith("p11@example.com", inProject("../copy"))).toEqual([
      "artifacts/roster/roster.csv",
    ]);
  });

  test("changes no output without the private file", async () => {
    const { inProject, receipts } = await openProject();
    const stored = readTree(inProject("accepted"));
    rmSync(inProject("staff.csv"));
    receipts("accept scratch roster", 1);
    expect(readTree(inProject("accepted"))).toEqual(stored);
  });
});

describe("a psql notebook of release 0.16.0", () => {
  test("executes a new cell with its stored driver", async () => {
    const { inProject, receipts } = await openProject();
    appendFileSync(inProject("src/posts/locks.mdx"), "\n```{psql}\nselect 7000 + 804;\n```\n");
    receipts("accept");
    expect(readFileSync(inProject("accepted/locks/stdout.txt"), "utf8")).toContain("7804");
    expect(readFileSync(inProject("locks/run_cells.sh"), "utf8")).toBe(
      fixtureText("0.16.0/receipts/project/locks/run_cells.sh"),
    );
  });

  test("loses its driver when its run is removed", async () => {
    const { inProject, receipts } = await openProject();
    rmSync(inProject("src/posts/locks.mdx"));
    receipts("remove locks");
    expect(existsSync(inProject("locks/run_cells.sh"))).toBe(false);
  });
});

test("a job may prune dated directories of public downloads, as in release 0.16.0", async () => {
  const { inProject, receipts } = await openProject();
  await runScript(
    inProject("."),
    `mkdir -p data/1 data/2; seq 3 >data/1/a.csv; seq 5 >data/2/a.csv; echo data/ >>.gitignore
    echo 'cat data/*/*.csv | wc -l >rows.txt' >rows.sh`,
  );
  receipts(
    "add rows --publish rows.sh --publish data/1/a.csv --publish data/2/a.csv -- sh rows.sh",
  );
  receipts("accept rows");
  rmSync(inProject("data/1"), { recursive: true });
  receipts("accept rows");
  expect(readFileSync(inProject("accepted/rows/rows.txt"), "utf8").trim()).toBe("5");
});
