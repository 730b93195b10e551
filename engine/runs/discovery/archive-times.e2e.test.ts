import { execFileSync } from "node:child_process";
import { utimesSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { inRoot } from "../../project.ts";
import { fixedSeconds } from "../execution/fixed-settings.ts";
import { findProgram } from "../programs/program.ts";
import { differsOnlyInFileTimes } from "./archive-times.ts";
import { newProject, write } from "./project.testing.ts";

const realSeconds = 1_700_000_000.25;
const python = (module: string, code: string) =>
  `/usr/bin/python3 -ISc 'import sys, ${module}; ${code}; a.close()' "$1" && cat out`;

/** Each script prints an archive of the file `$1`. */
const formats = [
  ["gzip", 'gzip -c "$1"'],
  ["tar", 'tar -cf - "$1"'],
  ["tar with gzip", 'tar -czf - "$1"'],
  ...["xz", "bzip2", "zstd"]
    .filter((program) => findProgram(program) !== undefined)
    .map((program) => [`tar with ${program}`, `tar -cf - "$1" | ${program}`] as const),
  ["pax", python("tarfile", 'a = tarfile.open("out", "w"); a.add(sys.argv[1])')],
  ["ZIP", python("zipfile", 'a = zipfile.ZipFile("out", "w"); a.write(sys.argv[1])')],
] as const;

function pack(script: string, { name = "a.csv", text = "1\n", seconds = fixedSeconds }): Buffer {
  write(name, text);
  utimesSync(inRoot(name), seconds, seconds);
  return execFileSync("sh", ["-c", script, "sh", name]);
}

describe("differsOnlyInFileTimes", () => {
  test.for(formats)(
    "ignores a replaced time in %s, but no other name, content or late time",
    ([, script]) => {
      newProject({});
      const real = pack(script, { seconds: realSeconds });
      const others = [{}, { name: "b.csv" }, { text: "2\n" }, { seconds: realSeconds + 2 }];
      const verdicts = others.map((file) =>
        differsOnlyInFileTimes(real, pack(script, file), fixedSeconds),
      );
      expect(verdicts).toEqual([true, false, false, false]);
    },
  );

  test("counts the text that follows a tar archive, and accepts no truncated archive", () => {
    newProject({});
    const script = 'tar -cf - "$1"; date -r "$1"';
    const [real, fixed] = [pack(script, { seconds: realSeconds }), pack(script, {})];
    expect(differsOnlyInFileTimes(real, fixed, fixedSeconds)).toBe(false);
    for (const whole of [fixed, pack('tar -czf - "$1"', {})]) {
      const lengths = Array.from({ length: Math.min(whole.length, 1100) }, (_, at) => at);
      const isAccepted = (length: number) =>
        differsOnlyInFileTimes(whole, whole.subarray(0, length), fixedSeconds);
      expect(lengths.filter(isAccepted)).toEqual([]);
    }
  });
});
