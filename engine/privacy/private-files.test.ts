import fs from "node:fs";
import { expect, test, vi } from "vitest";
import { commit, git, newRepository } from "../git/repository.testing.ts";
import { inRoot, root } from "../project.ts";
import { write } from "../runs/discovery/project.testing.ts";
import { findPrivateFiles, findUntrackedFiles } from "./private-files.ts";

const behindLink = "it is behind a link that leaves the repository";
const filtered = "git stores it through the filter crypt";
const noGit = "git is missing or failed, so it may be private";

function createFiles(): void {
  newRepository({
    ".gitattributes": "*.key filter=crypt\nopen.key -filter\n*.bin filter=lfs\n",
    "sub/:a ü.key": "",
    "open.key": "",
    "plain.csv": "",
  });
  for (const name of ["../outside/a.csv", ".git/annex/object", "large.bin", "local.csv"])
    write(name, "");
  write(".git/info/attributes", "local.csv filter=crypt\n");
  const links = {
    directory: "../outside",
    file: "../outside/a.csv",
    chain: "file",
    annexed: ".git/annex/object",
    "to-key": "sub/:a ü.key",
    inside: "plain.csv",
    "out-and-back": inRoot("plain.csv"),
    broken: "../nowhere",
  };
  for (const [name, target] of Object.entries(links)) fs.symlinkSync(target, inRoot(name));
}

const hidden = {
  "sub/:a ü.key": filtered,
  "to-key": filtered,
  "local.csv": filtered,
  "directory/a.csv": behindLink,
  "directory/not-written-yet.csv": behindLink,
  file: behindLink,
  chain: behindLink,
  annexed: behindLink,
};
const open = ["open.key", "large.bin", "plain.csv", "inside", "out-and-back", "broken/a.csv"];
const names = [...Object.keys(hidden), ...open];

test("filters other than LFS, and links that leave the repository, make a file private", () => {
  createFiles();
  expect(Object.fromEntries(findPrivateFiles(names, root))).toEqual(hidden);
});

test("in a repository that git cannot open, every file is private, with its own reason if it has one", () => {
  createFiles();
  write(".git/HEAD", "damaged");
  const others = Object.fromEntries(open.map((name) => [name, noGit]));
  expect(Object.fromEntries(findPrivateFiles(names, root))).toEqual({ ...hidden, ...others });
});

test.for(["a clone", "a submodule"])(
  "the rules of every enclosing repository apply to the files of %s",
  (kind) => {
    const rules = { ".gitignore": "/lib/hr/\n*.db\n", ".gitattributes": "*.key filter=crypt\n" };
    newRepository(rules);
    const ignored = ["lib/hr/a.csv", "lib/a.db", "lib/vendor/a.csv"];
    const files = [...ignored, "lib/a.key", "lib/a.csv", "lib/forced.log"];
    for (const name of files) write(name, "");
    write("lib/.gitignore", "*.log\nhr\nvendor\n");
    for (const top of ["lib/hr", "lib/vendor", "lib"]) {
      git("-C", top, "init", "--quiet");
      git("-C", top, "add", "--all", ...(top === "lib" ? ["--force", "forced.log"] : []));
      git("-C", top, "commit", "--quiet", "--message", "Add the files");
    }
    if (kind === "a submodule") commit();
    expect(Object.fromEntries(findPrivateFiles(files, root))).toEqual({
      ...Object.fromEntries(ignored.map((name) => [name, "git ignores it"])),
      "lib/a.key": filtered,
    });
  },
);

test.for(["*.csv", "!*.csv"])(
  "the project's rule applies to a file that a clone with the rule %s tracks",
  (rule) => {
    newRepository({ ".gitignore": "*.csv\n" });
    write("lib/.gitignore", `${rule}\n`);
    write("lib/a.csv", "");
    git("-C", "lib", "init", "--quiet");
    git("-C", "lib", "add", "--force", "a.csv");
    expect([...findPrivateFiles(["lib/a.csv"], root).keys()]).toEqual(["lib/a.csv"]);
  },
);

test.for([
  "GIT_OPTIONAL_LOCKS",
  "GIT_LITERAL_PATHSPECS",
  "GIT_GLOB_PATHSPECS",
  "GIT_ICASE_PATHSPECS",
])("a name with brackets is no pattern, with %s=1", (variable) => {
  newRepository({ ".gitignore": "*.csv\n", "pay1.csv": "", "pay[1].csv": "", "a[1].csv": "" });
  git("--literal-pathspecs", "add", "--force", "pay1.csv", "a[1].csv");
  vi.stubEnv(variable, "1");
  expect([...findPrivateFiles(["pay1.csv", "pay[1].csv", "a[1].csv"], root)]).toEqual([
    ["pay[1].csv", "git ignores it"],
  ]);
});

test("a warning of git is no failure, whatever the user's language", () => {
  newRepository({ rules: "*.tmp\n", "data/a.csv": "" });
  fs.symlinkSync("../rules", inRoot("data/.gitignore"));
  vi.stubEnv("LANGUAGE", "de");
  vi.stubEnv("LC_ALL", "C.UTF-8");
  expect(findPrivateFiles(["data/a.csv"], root).size).toBe(0);
});

test("a submodule that is not fetched follows the project's rules, and affects no other file", () => {
  newRepository({ ".gitignore": "*.db\n", "a.csv": "", "forced.db": "" });
  git("add", "--force", "forced.db");
  git("update-index", "--add", "--cacheinfo", `160000,${"1".repeat(40)},lib`);
  const names = ["a.csv", "forced.db", "lib/a.csv", "lib/a.db"];
  expect([...findPrivateFiles(names, root)]).toEqual([["lib/a.db", "git ignores it"]]);
});

test("the local rules of a repository that git cannot open do not apply to the next project", () => {
  createFiles();
  write(".git/HEAD", "damaged");
  expect(findPrivateFiles(["local.csv"], root).size).toBe(1);
  write("../other/local.csv", "");
  expect(findPrivateFiles(["local.csv"], inRoot("../other")).size).toBe(0);
});

test("without a repository, attributes still apply and no file is tracked", () => {
  createFiles();
  fs.rmSync(inRoot(".git"), { recursive: true });
  expect([...findPrivateFiles(["to-key", "file", "plain.csv"], root).keys()]).toEqual([
    "to-key",
    "file",
  ]);
  expect(findUntrackedFiles(["plain.csv"], root).size).toBe(1);
});

test.for(["is missing", "always fails"])(
  "every file is private and untracked if git %s",
  (problem) => {
    createFiles();
    if (problem === "always fails")
      fs.writeFileSync(inRoot("git"), "#!/bin/sh\nexit 1\n", { mode: 0o755 });
    vi.stubEnv("PATH", root);
    expect([...findPrivateFiles(names, root).keys()]).toEqual(names);
    expect([...findUntrackedFiles(["plain.csv"], root)]).toEqual([["plain.csv", noGit]]);
  },
);

test("a link may leave the project if it stays in the repository", () => {
  newRepository({ "shared/a.csv": "", "site/index.md": "" });
  fs.symlinkSync("../shared", inRoot("site/data"));
  expect(findPrivateFiles(["data/a.csv"], inRoot("site")).size).toBe(0);
});

test.for([2, 150])(
  "among %i files, a staged one is tracked, and a tracked link to an untracked one is not",
  (count) => {
    const many = Array.from({ length: count }, (_, at) => `data/[${at}].csv`);
    newRepository(Object.fromEntries(many.map((name) => [name, ""])));
    fs.symlinkSync("draft", inRoot("link"));
    commit();
    for (const name of ["draft", "staged"]) write(name, "");
    git("add", "staged");
    expect([...findUntrackedFiles([...many, "draft", "staged", "link"], root).keys()]).toEqual([
      "draft",
      "link",
    ]);
  },
);

test("a rule that is added while a command waits applies to the next question", async () => {
  newRepository({});
  expect(findPrivateFiles(["a.csv"], root).size).toBe(0);
  await fs.promises.writeFile(inRoot(".gitignore"), "*.csv\n");
  expect([...findPrivateFiles(["a.csv"], root)]).toEqual([["a.csv", "git ignores it"]]);
});
