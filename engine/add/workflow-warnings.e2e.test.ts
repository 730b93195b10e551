import fs from "node:fs";
import { expect, test, vi } from "vitest";
import { runReceipts } from "../command-line.testing.ts";
import { inRoot, root } from "../project.ts";
import {
  addOutput,
  newProject,
  read,
  shareProject,
  write,
} from "../runs/discovery/project.testing.ts";

const pages = ".github/workflows/receipts-pages.yml";
const check = ".github/workflows/receipts-check.yml";

const createSite = shareProject(async () => {
  newProject({
    "job.sh": "# unused is not started.\nif true; then LC_ALL=C tabulon; fi\n",
    "job.tab": "#!/usr/bin/env tabulon\n",
  });
  fs.chmodSync(inRoot("job.tab"), 0o755);
  await runReceipts(root, ["init", "--site"]);
});

/** Only `tabulon` reports a version. `just` is also a word in a comment of the workflow. */
async function createSiteWithTools(): Promise<void> {
  await createSite();
  const tools = {
    "../tools/bin/tabulon": "helper; echo 4.6.0",
    "../tools/bin/helper": "",
    "../tools/bin/just": "echo done",
    "../tools/bin/unused": "",
    "node_modules/.bin/packaged": "echo 1.0",
  };
  for (const [name, code] of Object.entries(tools)) {
    write(name, `#!/bin/sh\n${code}\n`);
    fs.chmodSync(inRoot(name), 0o755);
  }
  const directories = [inRoot("../tools/bin"), inRoot("node_modules/.bin"), process.env["PATH"]];
  vi.stubEnv("PATH", directories.join(":"));
}

const listWarnings = (output: string) => output.match(/^warning: .* install .*/gm) ?? [];

const cases = [
  [["tabulon"], "tabulon"],
  [["just"], "just"],
  [["sh", "-c", "tabulon | sort && just; echo unused"], "just, tabulon"],
  [["sh", "job.sh"], "tabulon"],
  [["./job.tab"], "tabulon"],
  [["sh", "-c", "seq 3 | awk 1 | wc -l; packaged"], undefined],
] as const;

test.for(["1", "0"])(
  "with RECEIPTS_TRACE=%s, one warning of add names the tools that the workflows do not install",
  async (trace) => {
    await createSiteWithTools();
    vi.stubEnv("RECEIPTS_TRACE", trace);
    for (const [command, tools] of cases) {
      expect(listWarnings(await addOutput("job", command)), command.join(" ")).toEqual(
        tools ? [expect.stringContaining(`do not install ${tools}, so`)] : [],
      );
    }
  },
);

test("the warning locates the place for the step in each workflow that still lacks it", async () => {
  await createSiteWithTools();
  const listPlaces = async () => [
    ...(await addOutput("job", ["tabulon"])).matchAll(/(\.github\S+):(\d+)/g),
  ];
  for (const lacking of [[pages, check], [check], []]) {
    const places = await listPlaces();
    expect(places.map(([, file]) => file)).toEqual(lacking);
    for (const [, file = "", line] of places.slice(0, 1)) {
      const lines = read(file).split("\n");
      expect(lines[Number(line) - 1]).toContain("# Install any other tools");
      write(file, lines.toSpliced(Number(line), 0, "      - uses: a/setup-tabulon@v1").join("\n"));
    }
  }
});

test("add does not warn about the tools of a recorded run, or without the workflows", async () => {
  await createSiteWithTools();
  expect(listWarnings(await addOutput("once", ["tabulon"], { recorded: true }))).toEqual([]);
  fs.rmSync(inRoot(".github"), { recursive: true });
  expect(listWarnings(await addOutput("job", ["tabulon"]))).toEqual([]);
});
