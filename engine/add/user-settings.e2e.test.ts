import { symlinkSync } from "node:fs";
import { expect, test, vi } from "vitest";
import { newRepository } from "../git/repository.testing.ts";
import { inRoot, manifestPath } from "../project.ts";
import { acceptAll, added, addOutput, read, write } from "../runs/discovery/project.testing.ts";

const recorded = { recorded: true };
const download = { recorded: true, network: true };

function newHome(): void {
  newRepository({});
  for (const name of [
    ".toolrc",
    ".cache/tool/a",
    "dotfiles/tool",
    "go/pkg/sumdb/a",
    "go/src/a",
    "data/.a",
  ])
    write(`../home/${name}`, "private\n");
  symlinkSync("dotfiles", inRoot("../home/.config"));
  vi.stubEnv("HOME", inRoot("../home"));
  vi.stubEnv("GOPATH", undefined);
}

test.each([
  [recorded, ".toolrc", "~/.toolrc"],
  [recorded, ".cache/tool/*", "~/.cache"],
  [recorded, ".config/*", "~/.config"],
  [recorded, "go/pkg/sumdb/a", "~/go/pkg"],
  [download, ".toolrc", "~/.toolrc"],
  [download, ".config/tool", "~/.config"],
])(
  "a run with %o whose result does not depend on ~/%s is kept without it, with one warning",
  async (options, name, place) => {
    newHome();
    write("bench.sh", `cat ~/${name} >/dev/null; echo 12`);
    const output = await addOutput("bench", ["sh", "bench.sh"], options);
    expect(output.match(/(?<=without your settings and caches: ).*(?=\. No deploy)/g)).toEqual([
      place,
    ]);
    await acceptAll();
    expect(read("accepted/bench/stdout.txt")).toBe("12\n");
    expect(read(manifestPath)).not.toContain(place.slice(2));
  },
);

test.each([
  ["cat ~/.toolrc; echo 12", "the result changes without ~/.toolrc"],
  ["cat ~/.toolrc ~/data/.a", "a change: ~/data/.a. "],
  ["cat ~/.cache/../go/src/a", "a change: ~/go/src/a. "],
  ["cat ~/.toolrc; ls ~", "reads outside the project"],
  ["ls ~/data", "a change: ~/data. "],
  ["cat .git/HEAD | wc -l", "git's history"],
])("add refuses to record `%s`", async (script, message) => {
  newHome();
  await expect(added("bench", script, recorded)).rejects.toThrow(message);
});

test("a download that reads a cache by its absolute path is refused, until it is a dependency", async () => {
  newHome();
  const command = ["cat", inRoot("../home/.cache/tool/a")];
  await expect(added("data", command, download)).rejects.toThrow("would be published: ~/.cache");
  await added("data", command, { ...download, dependency: ["~/.cache/tool"] });
});

test("a download that fails without the settings does not get them when it is repeated without the tracer", async () => {
  newHome();
  await expect(added("data", "cat ~/.toolrc", download)).rejects.toThrow(
    /exited with code 1.*settings/s,
  );
});
