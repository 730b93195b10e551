import { describe, expect, test } from "vitest";
import { readArguments } from "./read-arguments.ts";
import { runOverFiles } from "./run-over-files.ts";
import { command, group, type Program } from "./table.ts";
import { CannotRun } from "./world.ts";

const place = { folder: { takes: "folder", about: "where it is" } } as const;

/** Says what it was given. */
const copy = command({
  name: "copy",
  about: "copy files",
  notes: "\nExit status: 0 copied.\n.hidden\n",
  operands: {
    from: { about: "the first file", reads: true },
    more: { takes: "file", about: "and others", isMany: true, reads: true, ending: ".txt" },
  },
  flags: {
    to: { takes: "file", about: "where to", writes: true },
    log: { takes: "file", about: "what was done before, and now", reads: true, writes: true },
    mode: { takes: "mode", about: "how", choices: ["fast", "safe"], otherwise: "safe" },
    timesMax: { takes: "n", about: "how often", whole: [0, 20], otherwise: 8 },
    words: { takes: "word", about: "to be added", many: "in a row" },
    note: { takes: "text", about: "to be kept", many: "repeated" },
    quiet: { about: "say nothing" },
  },
  run: (given, world) => {
    world.out(JSON.stringify(given));
    world.write([
      { path: given.to, text: "copied" },
      { path: given.log, text: ["cop", "ied"] },
    ]);
    return 0;
  },
});

const tool: Program = {
  name: "tool",
  version: "1.2.3",
  about: "Does things.",
  commands: [
    copy,
    command({
      name: "go",
      about: "go somewhere",
      operands: { where: { about: "a place", isOptional: true } },
      flags: { ...place, speed: { takes: "n", about: "how fast", isRequired: true } },
      commands: [
        command({
          name: "back",
          about: "go back",
          flags: place,
          run: ({ folder }, { out }) => {
            out(`back in ${folder}`);
            return 1;
          },
        }),
      ],
      run: ({ where = "nowhere" }) => {
        throw new CannotRun(`there is no way to ${where}`);
      },
    }),
    group({ name: "list", about: "lists of things", commands: [{ ...copy, name: "all" }] }),
  ],
};

const run = (line: string, files: readonly string[] = []) =>
  runOverFiles(
    tool,
    { args: line.split(" ").filter(Boolean), files: files.map((name) => ({ name, text: "" })) },
    {},
  );

const defaults = { mode: "safe", timesMax: 8, words: [], note: [], quiet: false };

test.each([
  ["copy a b", { from: "a", more: ["b"] }],
  ["copy a b c --to d", { from: "a", more: ["b", "c"], to: "d" }],
  ["copy --to=d=e a --quiet b", { from: "a", more: ["b"], to: "d=e", quiet: true }],
  ["copy --to= a b", { from: "a", more: ["b"], to: "" }],
  ["copy a b --to x --to y", { from: "a", more: ["b"], to: "y" }],
  ["copy a b --to --quiet", { from: "a", more: ["b"], to: "--quiet" }],
  ["copy -- --quiet -h", { from: "--quiet", more: ["-h"] }],
  ["-- copy a -", { from: "a", more: ["-"] }],
  ["copy a -1.5", { from: "a", more: ["-1.5"] }],
  ["copy a b --mode fast --times-max 020", { from: "a", more: ["b"], mode: "fast", timesMax: 20 }],
  [
    "copy a b --words x -3 y --quiet",
    { from: "a", more: ["b"], words: ["x", "-3", "y"], quiet: true },
  ],
  ["copy --words=x a b", { from: "a", more: ["b"], words: ["x"] }],
  ["copy a b --note x --note y", { from: "a", more: ["b"], note: ["x", "y"] }],
  ["list all a b", { from: "a", more: ["b"] }],
])("%s", async (line, given) => {
  const { exitCode, stdout, stderr } = await run(line);
  expect({ exitCode, stderr }).toEqual({ exitCode: 0, stderr: "" });
  expect(JSON.parse(stdout)).toEqual({ ...defaults, ...given });
});

test("a command below another takes the flags of both, before and after its name", async () => {
  for (const line of ["go back --folder f", "go --folder f back", "go --speed 3 back --folder=f"]) {
    expect(await run(line)).toMatchObject({ exitCode: 1, stdout: "back in f" });
  }
});

describe("what cannot be followed ends with status 2 and says why", () => {
  test.each([
    ["", "Usage: tool [options] <command>"],
    ["list", "Usage: tool list [options] <command>"],
    ["copi", 'tool: unknown command "copi"; did you mean copy?\nRun `tool --help` for usage.\n'],
    ["list any", 'tool list: unknown command "any".'],
    ["help copi", 'unknown command "copi"'],
    ["--to x copy", "tool: unknown option --to."],
    ["copy", "tool copy: missing argument <from>: the first file."],
    ["copy a", "tool copy: missing argument <file>: and others."],
    ["copy a b --tu c", "tool copy: unknown option --tu; did you mean --to?"],
    ["copy a b --to", "tool copy: --to <file> needs a value."],
    ["copy a b --quiet=yes", "tool copy: --quiet takes no value."],
    ["copy a b --mode slow", 'tool copy: --mode takes fast or safe, not "slow".'],
    [
      "copy a b --times-max 21",
      'tool copy: --times-max takes a whole number from 0 to 20, not "21".',
    ],
    ["copy a b --times-max -1", 'not "-1".'],
    ["copy a b --times-max=", 'not "".'],
    ["go", "tool go: missing required option --speed <n>."],
    ["go --speed 1 a b", 'tool go: unexpected argument "b".'],
    ["go --speed 1 home", "tool: there is no way to home\n"],
  ])("%s", async (line, why) => {
    expect(await run(line)).toEqual({
      exitCode: 2,
      stdout: "",
      stderr: expect.stringContaining(why),
      files: [],
    });
  });
});

test("help is asked for in several ways, at every level", async () => {
  const general = await run("--help");
  expect(general).toMatchObject({ exitCode: 0, stderr: "" });
  expect(general.stdout).toBe(`Usage: tool [options] <command>

Does things.

Options:
  -h, --help     print this help
  -V, --version  print the version
  --manual       print the man page (pipe it to \`man -l -\`)

Commands:
  copy <from> <file...>  copy files
  go [where]             go somewhere
  list                   lists of things
`);
  for (const line of ["-h", "help", "nothing --help", "help --help"]) {
    expect(await run(line)).toEqual(general);
  }
  const all = await run("list all --help");
  expect(all.stdout).toContain("Usage: tool list all [options] <from> <file...>");
  expect(all.stdout).toContain("--mode <mode>      how (fast or safe; default: safe)");
  for (const line of [
    "help list all",
    "list help all",
    "list all a --help",
    "list all --to x -h",
  ]) {
    expect(await run(line)).toEqual(all);
  }
  expect(await run("copy a -V")).toMatchObject({ exitCode: 0, stdout: "1.2.3\n" });
});

test("the manual page names all of it, and nothing in it is a request of the formatter's", async () => {
  const { stdout } = await run("--manual");
  expect(stdout.split("\n")).toEqual(
    expect.arrayContaining([
      '.TH TOOL 1 "" "tool 1.2.3"',
      "tool \\- Does things.",
      ".SS tool copy <from> <file...>",
      ".B \\-\\-times\\-max <n>",
      "\\&.hidden",
      ".SS tool go back",
      ".SS tool list all <from> <file...>",
    ]),
  );
});

test("an output that is an input or another output is refused before the command begins", async () => {
  const files = ["a", "b/c.txt", "b/d"];
  const refused = { exitCode: 2, stdout: "", stderr: expect.stringContaining("cannot be written") };
  for (const to of ["a", "./a", "b/../b/c.txt", "log --log ./log"]) {
    expect(await run(`copy a b --to ${to}`, files)).toEqual({ ...refused, files: [] });
  }
  const { files: written } = await run("copy a b --to b/d --log log", [...files, "log"]);
  expect(written).toEqual([
    { name: "b/d", text: "copied" },
    { name: "log", text: "copied" },
  ]);
});

test("a table is plain data but for what its commands do", () => {
  const asked = readArguments(tool, ["copy", "a", "b"]);
  if (asked.asks !== "run") throw new Error("not run");
  const { run: _, ...rest } = asked.command;
  expect(structuredClone(rest)).toEqual(rest);
});
