import { describe, expect, test } from "vitest";
import { nightly } from "../../../tests/support/nightly.ts";
import { newProjectOn, runInProject, usualMachines } from "./machines.testing.ts";
import { acceptAll, added, read, rerunReport, write } from "./project.testing.ts";

// The author builds a new output in the project, where a glob of the run's inputs matches it.

const Makefile =
  "all: $(patsubst %.txt,%.md,$(wildcard src/*.txt))\n%.md: %.txt\n\t@tr a-z A-Z < $< > $@\n";
const loop = 'for f in src/*.txt; do tr a-z A-Z < "$f" > "$(echo "$f" | sed s/txt/md/)"; done';

describe.for(usualMachines)("with $name", (machine) => {
  const make = ["make", "make -s", machine.tracer ? ["src"] : []] as const;
  const script = ["a script", loop, ["src"]] as const;
  test.for(machine.tracer ? [script, ...nightly(make)] : [make, ...nightly(script)])(
    "a new output of %s is no input, and stays current",
    async ([, command, reads]) => {
      newProjectOn(machine, { Makefile, "src/a.txt": "a\n" });
      await added("demo/a", command, { reads: [...reads] });
      await acceptAll();
      runInProject(`echo b > src/b.txt; ${command}; git init -q; git add Makefile src`);
      expect(await rerunReport()).toMatch(/^bad.*output src\/b.md is new/s);
      write("src/b.txt", "c\n");
      runInProject("git commit -qm first");
      await acceptAll();
      expect(read("src/b.md")).toBe("C\n");
    },
  );
});
