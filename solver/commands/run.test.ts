import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { StandardStreams } from "@receipts/command-line/context.ts";
import { runInMemory } from "@receipts/command-line/run-in-memory.ts";
import { afterAll, expect, test } from "vitest";
import { yichus } from "../command-line.ts";

const programs = `package Programs
from Bosatsu/IO/Error import IOError
from Bosatsu/IO/Core import copy_bytes, now_wall, read_utf8, stdin, stdout
from Bosatsu/IO/Std import print, print_errln, println, read_all_stdin, read_line, show_error
from Bosatsu/Prog import Main, Prog, await, map, pure, recursive
export hello, words, numbered, echo, two_by_two, copied, fails, minus, number
exposes Bosatsu/Prog

def main(program: List[String] -> Prog[IOError, Int]) -> Main:
  Main(words -> show_error(program(words), 70))

hello = main(_ -> map(println("héllo"), _ -> 0))

words = main(words -> map(print(concat_String([*["[\${word}]" for word in words]])), _ -> 3))

numbered = main(_ -> recursive(next -> (n -> (
  line <- await(read_line)
  match line:
    case Some(text):
      _ <- await(println("\${int_to_String(n)} \${text}"))
      next(n.add(1))
    case None: pure(n)
)))(0))

echo = main(_ -> await(read_all_stdin, text -> map(print(text), _ -> 0)))

two_by_two = main(_ -> recursive(next -> (() -> (
  chunk <- await(read_utf8(stdin, 2))
  match chunk:
    case Some(text):
      _ <- await(print("<\${text}>"))
      next()
    case None: pure(0)
)))(()))

copied = main(_ -> copy_bytes(stdin, stdout, 3, Some(7)))

fails = main(_ -> await(print_errln("first"), _ -> map(now_wall, _ -> 0)))

minus = main(_ -> pure(-1))

number = 1
`;

const directory = mkdtempSync(join(tmpdir(), "yichus-run-"));
afterAll(() => rmSync(directory, { recursive: true }));
const file = join(directory, "programs.bosatsu");
writeFileSync(file, programs);

/** Runs one of the programs above with `input` as its standard input. */
async function run(name: string, input: Uint8Array | string = "", ...options: readonly string[]) {
  const inputBytes = typeof input === "string" ? new TextEncoder().encode(input) : input;
  const output = { stdout: "", stderr: "" };
  const decoder = new TextDecoder();
  let offset = 0;
  const streams: StandardStreams = {
    write: (stream, bytes) => {
      output[stream] += decoder.decode(bytes);
    },
    read: (max) => {
      const from = offset;
      offset = Math.min(inputBytes.length, from + max);
      return inputBytes.subarray(from, offset);
    },
  };
  const { exitCode, stderr: error } = await runInMemory(
    yichus,
    {
      args: ["run", `Programs::${name}`, "programs.bosatsu", ...options],
      files: [{ name: "programs.bosatsu", text: programs }],
    },
    { streams },
  );
  return { ...output, error, status: exitCode };
}

test("a program writes to standard output and exits with its status", async () => {
  expect(await run("hello")).toMatchObject({ stdout: "héllo\n", stderr: "", status: 0 });
});

test("a program receives its own name followed by the values of --args as its arguments", async () => {
  expect(await run("words", "", "--args", "a", "b c")).toMatchObject({
    stdout: "[Programs::words][a][b c]",
    status: 3,
  });
});

test.each([
  ["LF and CR LF line endings", "a\nb\r\n\nlast", "0 a\n1 b\n2 \n3 last\n", 4],
  ["a last line with a line ending", "a\n", "0 a\n", 1],
  ["a carriage return inside a line", "a\rb\n", "0 a\rb\n", 1],
  ["empty input", "", "", 0],
])("read_line handles %s", async (_, input, stdout, status) => {
  expect(await run("numbered", input)).toMatchObject({ stdout, status });
});

test("a program that reads standard input in chunks never receives part of a multi-byte character", async () => {
  expect(await run("two_by_two", "a€😀bc")).toMatchObject({ stdout: "<a€><😀><bc>" });
  const long = "€😀".repeat(5_000);
  expect((await run("echo", long)).stdout).toBe(long);
});

test("a program gets an error when it reads standard input that is not UTF-8", async () => {
  expect(await run("echo", Uint8Array.of(0x61, 0xff))).toMatchObject({
    stdout: "",
    stderr: "invalid utf-8: read_utf8\n",
    status: 70,
  });
});

test("copy_bytes copies no more bytes than its limit argument", async () => {
  expect(await run("copied", "0123456789")).toMatchObject({ stdout: "0123456", status: 7 });
  expect(await run("copied", "012")).toMatchObject({ stdout: "012", status: 3 });
});

test("calling a built-in function that the runtime does not support raises an error that the program can catch", async () => {
  expect(await run("fails")).toMatchObject({
    stderr: "first\nunsupported: now_wall\n",
    status: 70,
  });
});

test("the exit status is truncated to its low eight bits", async () => {
  expect((await run("minus")).status).toBe(255);
});

test("run rejects a value that does not exist or does not have the type Main", async () => {
  const error = "Programs::number is not a program: its type must be Main from Bosatsu/Prog.\n";
  expect(await run("number")).toEqual({ stdout: "", stderr: "", error, status: 2 });
  expect((await run("hallo")).error).toBe("Programs has no value hallo. Did you mean `hello`?\n");
});

test("when run as a process, a program uses the real standard streams", async () => {
  const main = join(import.meta.dirname, "../main.ts");
  const args = [main, "run", "Programs::echo", file];
  const { stdout, status } = spawnSync(process.execPath, args, { input: "ünïcode\n" });
  expect({ stdout: stdout.toString(), status }).toEqual({ stdout: "ünïcode\n", status: 0 });
});
