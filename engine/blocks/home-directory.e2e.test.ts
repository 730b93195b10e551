import { chmodSync } from "node:fs";
import { expect, test, vi } from "vitest";
import { runReceipts } from "../command-line.testing.ts";
import { inRoot, root } from "../project.ts";
import {
  anyMachine,
  type Machine,
  machines,
  newProjectOn,
} from "../runs/discovery/machines.testing.ts";
import { read, write } from "../runs/discovery/project.testing.ts";

const notebook = (code: string, kind = "") =>
  `---\nreceipt: a/b ${kind}\n---\n~~~{sh}\n${code}\n~~~\n`;
const block = (code: string, kind = "") => `~~~sh receipt=a/b ${kind}\n${code}\n~~~\n`;

/** Creates a project inside a temporary home directory. */
function newBlog(machine: Machine): void {
  newProjectOn(machine, {
    "receipts.config.mjs": 'export const codeBlocks = ["posts"];',
    "posts/a.mdx": "",
    "../.config/tool/settings": "mine\n",
    "../.local/lib/rate": "6\n",
    "../.cargo/bin/rate": "#!/bin/sh\ncat ~/.local/lib/rate\n",
    "../data/rides.csv": "1\n2\n",
  });
  chmodSync(inRoot("../.cargo/bin/rate"), 0o755);
  vi.stubEnv("HOME", inRoot(".."));
  vi.stubEnv("XDG_CONFIG_HOME", inRoot("../.config"));
  vi.stubEnv("PATH", `${inRoot("../.cargo/bin")}:${process.env["PATH"]}`);
}

async function acceptPost(text: string, expected = 0): Promise<string> {
  write("posts/a.mdx", text);
  const { status, output } = await runReceipts(root, ["accept"]);
  expect(status, output).toBe(expected);
  return output;
}

test.for(
  machines.flatMap((machine) => [
    ["notebook", machine.name, machine, notebook, ""] as const,
    ["recorded block", machine.name, machine, block, "recorded"] as const,
  ]),
)(
  "a %s uses the tools in the home directory and changes nothing there, with %s",
  async ([, , machine, post, kind]) => {
    newBlog(machine);
    const reachable = machine.sandbox ? ["~/.local/lib/rate", inRoot("../data/rides.csv")] : [];
    const files = ["~/.config/tool/settings", "$XDG_CONFIG_HOME/../data/rides.csv", ...reachable];
    const writes = files.map((file) => `(set -u; echo new >${file}) 2>/dev/null || true`);
    await acceptPost(
      post(['echo "rate $(rate)"', "mkdir -p ~/.config/tool", ...writes].join("\n"), kind),
    );
    expect(read("accepted/a/b/stdout.txt")).toContain("rate 6");
    expect(
      ["../.config/tool/settings", "../.local/lib/rate", "../data/rides.csv"].map(read),
    ).toEqual(["mine\n", "6\n", "1\n2\n"]);
  },
);

test.for(machines)(
  "a file that a post misses in the home directory is named, with $name",
  async (machine) => {
    newBlog(machine);
    for (const code of ["cat ~/data/rides.csv", "cat ~/data/rides.csv | wc -l"])
      expect(await acceptPost(notebook(code), 1)).toContain(
        "a file outside the project: ~/data/rides.csv. Copy it",
      );
    expect(await acceptPost(block("ls ~/data | wc -l"))).toContain(
      "warning: a/b did not find ~/data.",
    );
  },
);

test.for(machines.filter(({ sandbox }) => sandbox))(
  "a cell that writes into a library directory is told what to do instead, with $name",
  async (machine) => {
    newBlog(machine);
    expect(await acceptPost(notebook("mkdir ~/.local/lib/new"), 1)).toContain("in your shell");
  },
);

test.for(anyMachine)(
  "a download and a typed command can fill a cache in the home directory, with $name",
  async (machine) => {
    newBlog(machine);
    await acceptPost(block("echo 1 >~/data/download; echo done", "network"));
    await runReceipts(root, [
      "add",
      "typed",
      "--",
      "sh",
      "-c",
      "mkdir -p ~/data; echo 2 >~/data/typed",
    ]);
    expect(["../data/download", "../data/typed"].map(read)).toEqual(["1\n", "2\n"]);
  },
);
