import { spawnSync } from "node:child_process";
import { encodeManifest } from "@receipts/formats/engine/manifest.ts";
import { describe, expect, test, vi } from "vitest";
import { includesNightly, nightly } from "../../../tests/support/nightly.ts";
import { audit } from "../../commands/audit.ts";
import { publish } from "../../commands/publish.ts";
import { rerunProject } from "../../commands/rerun.ts";
import { acceptWith } from "../../git/repository.testing.ts";
import { inRoot, manifestPath } from "../../project.ts";
import { inMemoryBytesMax } from "../inputs/content.ts";
import {
  anyMachine,
  type Machine,
  machines,
  newProjectOn,
  runInProject,
  usualMachines,
} from "./machines.testing.ts";
import {
  acceptAll,
  added,
  addOutput,
  listNames,
  printed,
  read,
  rerunReport,
  runNamed,
  write,
} from "./project.testing.ts";

// add records what the command prints in the user's own shell, or refuses it.

const readStdout = () => read(".receipts/artifacts/demo/a/stdout.txt");

async function expectTimesRefusal(machine: Machine, newest: string, script: string): Promise<void> {
  newProjectOn(machine, { "d/a/x": "1\n", "d/b/x": "2\n" });
  runInProject(`touch -t 202401010000 d/* d/*/x; touch d/${newest} d/${newest}/x`);
  // Without a tracer, a file that is never read is found only if git tracks it.
  if (!machine.tracer) runInProject("git init -q; git add d");
  await expect(added("demo/a", script)).rejects.toThrow("Likely cause: the modification times");
}

describe.for(usualMachines)("with $name", (machine) => {
  test.for([
    ["the newest file", "b", "cat d/$(ls -t d | head -n 1)/x"],
    ["the newest file, which equal times also select", "a", "cat $(ls -t d/*/x | head -n 1)"],
  ] as const)("add refuses a command that reads %s", ([, newest, script]) =>
    expectTimesRefusal(machine, newest, script),
  );

  if (includesNightly || machine === usualMachines[0])
    test("add records archives with the fixed times, and they reproduce after the files are touched", async () => {
      newProjectOn(machine, { "d/a.csv": "1\n", "d/b.csv": "2\n" });
      await added("demo/a", "gzip -c d/a.csv > a.gz; tar --sort=name -czf d.tgz d");
      await acceptAll();
      expect(runInProject("TZ=UTC tar -tvzf accepted/demo/a/d.tgz | grep -c 1980-01-02")).toBe(
        "3\n",
      );
      runInProject("touch -t 202401010000 d/a.csv");
      expect(await rerunReport({ reuse: false })).toBe("good demo/a");
    });

  test("a file is withheld if the link to it is, by git or by a flag", async () => {
    newProjectOn(machine, { "a.csv": "1\n", "b.csv": "2\n", ".gitignore": "ignored\n" });
    runInProject("ln -s a.csv ignored; ln -s b.csv named");
    const options = { reads: ["ignored"], withhold: ["named"] };
    const { materials } = await added("demo/a", "cat ignored named", options);
    expect(materials.map(({ name, publish }) => `${name} ${publish}`)).toEqual([
      "a.csv name",
      "b.csv name",
    ]);
  });

  test("Go's module cache is a dependency directory", async () => {
    newProjectOn(machine, { "../home/go/pkg/mod/m/a.go": "package a\n" });
    vi.stubEnv("HOME", inRoot("../home"));
    expect((await added("demo/a", "cat ~/go/pkg/mod/m/a.go")).dependencies).toEqual([
      "~/go/pkg/mod",
    ]);
  });
});

describe.for(anyMachine)("with $name", (machine) => {
  test.for([
    ["the newest file", "tar -czf x.tgz $(ls -t d/*/x | head -n 1)"],
    ...nightly(["a file's time as text", "date -r d/a/x | gzip > x.gz"]),
  ] as const)("add refuses an archive of %s", ([, script]) =>
    expectTimesRefusal(machine, "b", script),
  );

  test("links to a file and a directory stay links, also in an audit, and a new target is a change", async () => {
    newProjectOn(machine, { "v1/2024.csv": "1\n", "v1/2025.csv": "1\n" });
    runInProject("ln -s v1 data; ln -s 2024.csv v1/latest.csv; git init -q; git add .");
    const run = await added("demo/a", "basename $(realpath data/latest.csv); cat data/latest.csv");
    expect([readStdout(), listNames(run.links ?? [])]).toEqual([
      "2024.csv\n1\n",
      ["data", "v1/latest.csv"],
    ]);
    await acceptAll();
    await printed(() => publish("../site", { allowUnavailable: false }));
    const options = { rerun: true, json: false, manifest: undefined, execution: undefined };
    expect((await printed(() => audit("../site", options))).output).toContain("reproduced demo/a");
    runInProject("ln -sf 2025.csv v1/latest.csv");
    expect(await rerunReport()).toMatch(/^bad.*v1\/latest.csv is now a link to v1\/2025.csv/s);
    await acceptAll();
    expect(read("accepted/demo/a/stdout.txt")).toBe("2025.csv\n1\n");
  });

  test("a run of an earlier release, which lists a link as a file, still passes", async () => {
    newProjectOn(machine, { "a.csv": "1\n", "latest.csv": "1\n" });
    const run = await added("demo/a", "ls > /dev/null; cat latest.csv", { reads: ["latest.csv"] });
    const materials = [{ name: "latest.csv" }];
    write(
      manifestPath,
      encodeManifest({ schema: "receipts.manifest/3", runs: [{ ...run, materials }] }),
    );
    await acceptAll();
    runInProject("ln -sf a.csv latest.csv");
    expect(await rerunReport({ reuse: false })).toBe("good demo/a");
  });

  test("add and rerun warn about a committed cache, which --temporary hides", async () => {
    newProjectOn(machine, { "_freeze/count": "old\n" });
    const script = "cat _freeze/count || echo new";
    expect(await addOutput("demo/b", script)).toContain("demo/b has the cache _freeze/");
    expect(await addOutput("demo/a", script, { temporary: ["_freeze"] })).not.toContain(
      "the cache",
    );
    expect(readStdout()).toBe("new\n");
    const flags = { all: false, twice: false, json: false };
    expect((await printed(() => rerunProject(["demo/b"], flags))).output).toContain(
      "the cache _freeze/",
    );
  });
});

const python = "/usr/bin/python3";
const connect = "import os, sqlite3; c = sqlite3.connect('shop.db')";

describe.for(machines)("with $name", (machine) => {
  if (includesNightly || machine === machines[0])
    test("rows in the log of a large database change the result, and the project's files stay as they are", async () => {
      newProjectOn(machine, { ".gitignore": "*-wal\n" });
      const fill = `pragma journal_mode=wal; create table t(x); insert into t values (zeroblob(${inMemoryBytesMax}))`;
      spawnSync(python, ["-Sc", `${connect}; c.executescript('${fill}'); c.close()`]);
      const query = `${connect}; print(*c.execute('select count(*) from t').fetchone()); c.close()`;
      expect((await added("demo/a", [python, "-ISc", query])).products).toEqual([]);
      await acceptAll();
      spawnSync(python, [
        "-Sc",
        `${connect}; c.execute('insert into t values (1)'); c.commit(); os._exit(0)`,
      ]);
      const before = runInProject("cksum shop.db*");
      expect(await rerunReport()).toMatch(/^bad.*input shop.db-wal is new.*output stdout changed/s);
      expect(runInProject("cat .receipts/artifacts/demo/a/stdout.txt").trim()).toBe("2");
      await acceptWith({ publish: ["accepted/demo/a/stdout.txt"] });
      expect([runNamed("demo/a").modifiedInputs, runInProject("cksum shop.db*")]).toEqual([
        ["shop.db"],
        before,
      ]);
      spawnSync(python, ["-Sc", query]);
      expect(await rerunReport()).toMatch(/^bad.*input shop.db-wal is missing/s);
    });

  test("a large file can be opened for reading and writing", async () => {
    newProjectOn(machine, { "big.bin": "a".repeat(inMemoryBytesMax + 1) });
    const run = await added("demo/a", "cat <> big.bin > /dev/null && wc -c < big.bin");
    expect([listNames(run.materials), readStdout().trim()]).toEqual([
      ["big.bin"],
      `${inMemoryBytesMax + 1}`,
    ]);
  });
});

test.for(machines.filter(({ tracer }) => tracer))(
  "with $name, a file that is updated in place is an input, unless that is the command's only result",
  async (machine) => {
    newProjectOn(machine, { state: "old\n" });
    const update = "printf n 1<> state";
    expect(await addOutput("demo/a", `cat state; ${update}`)).toContain("modifies its input state");
    expect([readStdout(), read("state")]).toEqual(["old\n", "old\n"]);
    await expect(added("demo/b", update)).rejects.toThrow("pass --writes");
  },
);
