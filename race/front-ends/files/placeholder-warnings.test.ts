import { expect, test } from "vitest";
import { parseRaceFile } from "./parse-file.ts";

test.for([
  ...["now()", "1e3", ".5", "+1", "(1)", "E'1'", "date '2024-01-01'"].map(
    (sample) => [sample, 1] as const,
  ),
  ...["1", "-1.5", "'x'", "NULL", " now()"].map((sample) => [sample, 0] as const),
])("a placeholder with the sample %j has %i warnings", ([sample, count]) => {
  const parsed = parseRaceFile(
    `-- transaction ana\nselect /*d*/${sample};\n-- transaction ben\nselect 1;`,
  );
  const warning = { line: 2, message: expect.stringContaining("/*d*/ is not replaced") };
  expect(parsed).toMatchObject({ ok: true, value: { warnings: Array(count).fill(warning) } });
});
