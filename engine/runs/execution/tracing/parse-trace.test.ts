import { expect, test } from "vitest";
import { createTraceParser } from "./parse-trace.ts";

function usesIn(lines: readonly string[]): Record<string, string> {
  const parser = createTraceParser("/w");
  for (const line of lines) parser.add(line);
  return Object.fromEntries(
    [...parser.finish().paths].map(([file, { uses }]) => [file, [...uses].join()]),
  );
}

test.for([
  [
    '1 openat(AT_FDCWD</w/d>, "../\\303\\251 \\"b) = 1", O_RDONLY) = 3</w/\\303\\251 \\"b) = 1>',
    { '/w/é "b) = 1': "read" },
  ],
  [
    '1 openat(3</w/a\\76b>, "O_TRUNC", O_RDONLY) = 4</w/real>',
    { "/w/a>b/O_TRUNC": "read", "/w/real": "read" },
  ],
  [
    '1 openat(AT_FDCWD</w>, "o", O_WRONLY|O_CREAT|O_TRUNC, 0666) = -1 EROFS (Read-only file system)',
    { "/w/o": "blocked" },
  ],
  ['1 access("a", R_OK)   = -1 ENOENT (No such file or directory)', { "/w/a": "absent" }],
  ['1 newfstatat(3</w/a>, "", {st_mode=S_IFREG|0644, st_size=2, ...}, AT_EMPTY_PATH) = 0', {}],
  ["1 getdents64(3</w/d>, 0x55 /* 3 entries */, 32768) = 72", { "/w/d": "list" }],
  [
    '1 renameat2(AT_FDCWD</w>, "a", 5</w/d>, "b", RENAME_NOREPLACE) = 0',
    { "/w/a": "read,change", "/w/d/b": "write" },
  ],
] as const)("the trace line %s is understood", ([line, expected]) => {
  expect(usesIn([line])).toEqual(expected);
});

test("a child that appears before its parent's vfork returns inherits the working directory", () => {
  const lines = [
    '1 chdir("d") = 0',
    "1 vfork( <unfinished ...>",
    '2 execve("./tool", [...], 0x7f /* 4 vars */ <unfinished ...>',
    "2 <... execve resumed>)  = 0",
    "1 <... vfork resumed>)   = 2",
    '2 chdir("/x") = 0',
    '1 mkdir("e", 0777) = 0',
  ];
  expect(usesIn(lines)).toEqual({
    "/w/d": "probe",
    "/w/d/tool": "read,execute",
    "/x": "probe",
    "/w/d/e": "write",
  });
});
