import { describe, expect, test } from "vitest";
import { command, group, type Program } from "./command-table.ts";
import { CannotRunError } from "./context.ts";
import { parseArguments } from "./parse-arguments.ts";
import { runInMemory } from "./run-in-memory.ts";

const directoryFlag = { folder: { valueName: "folder", description: "where it is" } } as const;

/** A sample command that prints its parsed arguments as JSON. */
const copyCommand = command({
  name: "copy",
  description: "copy files",
  notes: "\nExit status: 0 copied.\n.hidden\n",
  operands: {
    from: { description: "the first file", reads: true },
    more: {
      valueName: "file",
      description: "and others",
      isVariadic: true,
      reads: true,
      fileSuffix: ".txt",
    },
  },
  flags: {
    to: { valueName: "file", description: "where to", writes: true },
    log: {
      valueName: "file",
      description: "what was done before, and now",
      reads: true,
      writes: true,
    },
    mode: { valueName: "mode", description: "how", choices: ["fast", "safe"], default: "safe" },
    timesMax: { valueName: "n", description: "how often", range: [0, 20], default: 8 },
    words: { valueName: "word", description: "to be added", many: "in a row" },
    note: { valueName: "text", description: "to be kept", many: "repeated" },
    quiet: { description: "say nothing" },
  },
  run: (args, context) => {
    context.out(JSON.stringify(args));
    context.write([
      { path: args.to, text: "copied" },
      { path: args.log, text: ["cop", "ied"] },
    ]);
    return 0;
  },
});

const sampleProgram: Program = {
  name: "tool",
  version: "1.2.3",
  description: "Does things.",
  commands: [
    copyCommand,
    command({
      name: "go",
      description: "go somewhere",
      operands: { where: { description: "a place", isOptional: true } },
      flags: {
        ...directoryFlag,
        speed: { valueName: "n", description: "how fast", isRequired: true },
      },
      commands: [
        command({
          name: "back",
          description: "go back",
          flags: directoryFlag,
          run: ({ folder }, { out }) => {
            out(`back in ${folder}`);
            return 1;
          },
        }),
      ],
      run: ({ where = "nowhere" }) => {
        throw new CannotRunError(`there is no way to ${where}`);
      },
    }),
    group({
      name: "list",
      description: "lists of things",
      commands: [{ ...copyCommand, name: "all" }],
    }),
  ],
};

const run = (line: string, files: readonly string[] = []) =>
  runInMemory(
    sampleProgram,
    { args: line.split(" ").filter(Boolean), files: files.map((name) => ({ name, text: "" })) },
    {},
  );

const defaultArgs = { mode: "safe", timesMax: 8, words: [], note: [], quiet: false };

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
])("parses the command line: %s", async (line, expectedArgs) => {
  const { exitCode, stdout, stderr } = await run(line);
  expect({ exitCode, stderr }).toEqual({ exitCode: 0, stderr: "" });
  expect(JSON.parse(stdout)).toEqual({ ...defaultArgs, ...expectedArgs });
});

test("a subcommand accepts its own and its parent's flags, before or after its name", async () => {
  for (const line of ["go back --folder f", "go --folder f back", "go --speed 3 back --folder=f"]) {
    expect(await run(line)).toMatchObject({ exitCode: 1, stdout: "back in f" });
  }
});

test("a flag with a one-letter alias is accepted under both names, and help lists both", () => {
  const flags = { title: { short: "t", valueName: "text", description: "a title" } };
  const program = {
    ...command({ name: "find", description: "", flags, run: () => 0 }),
    version: "1",
  };
  for (const name of ["-t", "--title"])
    expect(parseArguments(program, [name, "a"])).toMatchObject({ args: { title: "a" } });
  expect(parseArguments(program, ["-h"])).toMatchObject({
    text: expect.stringContaining("-t, --title <text>"),
  });
});

describe("an invalid command line exits with status 2 and prints the reason", () => {
  test.each([
    ["", "Usage: tool [options] <command>"],
    ["list", "Usage: tool list [options] <command>"],
    ["copi", 'tool: unknown command "copi"; did you mean copy?\nRun `tool --help` for usage.\n'],
    ["cpoy", 'tool: unknown command "cpoy"; did you mean copy?'],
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
  ])("rejects the command line: %s", async (line, message) => {
    expect(await run(line)).toEqual({
      exitCode: 2,
      stdout: "",
      stderr: expect.stringContaining(message),
      files: [],
    });
  });
});

test("-h, --help and the help command print the same text, for the program and for a subcommand", async () => {
  const topLevelHelp = await run("--help");
  expect(topLevelHelp).toMatchObject({ exitCode: 0, stderr: "" });
  expect(topLevelHelp.stdout).toBe(`Usage: tool [options] <command>

Does things.

Commands:
  copy  copy files
  go    go somewhere
  list  lists of things

Options:
  -h, --help     print this help
  -V, --version  print the version
  --manual       print the man page (pipe it to \`man -l -\`)
`);
  for (const line of ["-h", "help", "nothing --help", "help --help"]) {
    expect(await run(line)).toEqual(topLevelHelp);
  }
  const subcommandHelp = await run("list all --help");
  expect(subcommandHelp.stdout).toContain("Usage: tool list all [options] <from> <file...>");
  expect(subcommandHelp.stdout).toContain("--mode <mode>      how (fast or safe; default: safe)");
  for (const line of [
    "help list all",
    "list help all",
    "list all a --help",
    "list all --to x -h",
  ]) {
    expect(await run(line)).toEqual(subcommandHelp);
  }
  expect(await run("copy a -V")).toMatchObject({ exitCode: 0, stdout: "1.2.3\n" });
});

test("help shows examples, common flags and inherited exit codes, and leaves the details to the man page", () => {
  const go = command({
    name: "go",
    description: "go somewhere",
    examples: ["", "--fast\n--folder here"],
    details: "A long story.",
    commonFlags: ["fast"],
    flags: { ...directoryFlag, fast: { description: "hurry" } },
    run: () => 0,
  });
  const program = { ...sampleProgram, exitCodes: "0 done", manual: "docs/", commands: [go] };
  expect(parseArguments(program, ["go", "--help"])).toEqual({
    action: "text",
    text: `Usage: tool go [options]

go somewhere

Examples:
  tool go
  tool go --fast \\
    --folder here

Options:
  --fast  hurry

Other options:
  --folder <folder>  where it is
  -h, --help         print this help

Exit codes: 0 done.

Manual: docs/ on the site, or README.md in the package.
Full reference: tool --manual | man -l -
`,
  });
  expect(parseArguments(program, ["--manual"])).toMatchObject({
    text: expect.stringMatching(
      /Exit codes: 0 done\.\n.*A long story\.\n\nExamples:\n {2}tool go\n/s,
    ),
  });
});

test("the man page lists every command and flag, and escapes a line that starts with a dot", async () => {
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

test("an output path that is also an input or another output is rejected before the command runs", async () => {
  const files = ["a", "b/c.txt", "b/d"];
  const rejection = {
    exitCode: 2,
    stdout: "",
    stderr: expect.stringContaining("cannot be written"),
  };
  for (const to of ["a", "./a", "b/../b/c.txt", "log --log ./log"]) {
    expect(await run(`copy a b --to ${to}`, files)).toEqual({ ...rejection, files: [] });
  }
  const { files: writtenFiles } = await run("copy a b --to b/d --log log", [...files, "log"]);
  expect(writtenFiles).toEqual([
    { name: "b/d", text: "copied" },
    { name: "log", text: "copied" },
  ]);
});

test("a command definition can be copied with structuredClone once its run function is removed", () => {
  const parsed = parseArguments(sampleProgram, ["copy", "a", "b"]);
  if (parsed.action !== "run") throw new Error("not run");
  const { run: _, ...rest } = parsed.command;
  expect(structuredClone(rest)).toEqual(rest);
});

test("help lists the commands in their groups' order, and then those without a group", async () => {
  const program = { ...sampleProgram, commandGroups: { Everyday: ["list", "copy"] } };
  const { stdout } = await runInMemory(program, { args: ["--help"], files: [] }, {});
  expect(stdout).toContain(`
Everyday:
  list  lists of things
  copy  copy files

Other commands:
  go  go somewhere
`);
});
