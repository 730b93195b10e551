import { expect, test } from "vitest";
import { createNameFinder } from "./private-words.ts";

const staff = `Name,Salary,note
Zelda Quark,91337,Summary of a plotted career
Li Wu,84211,
Søren Müller,57123,
Pat O'Brien,61789,
`;

const script = 'write_summary(f"letters/{slug}.txt", f"mean-{column}.json")';

test.for([
  ["letters/Zelda Quark.txt", true],
  ["letters/zelda-quark.txt", true],
  ["letters/zelda quark.txt", true],
  ["letters/QUARK_Z.txt", true],
  ["letters/zeldaquark2024.txt", true],
  ["letters/li.wu.txt", true],
  ["letters/muller.txt", true],
  ["letters/Mu\u0308ller.txt", true],
  ["letters/soren.txt", true],
  ["letters/obrien.txt", true],
  ["letters/91337.txt", true],
  ["letters/1.txt", false],
  ["summary.csv", false],
  ["mean-salary.json", false],
  ["mean-Salary.json", false],
  ["Plot-1.png", false],
] as const)("the name %s has private data: %s", ([name, expected]) => {
  const others = ["1.txt", "Zeldb-Quarks.txt", "li-wo.txt"];
  expect(createNameFinder([name, ...others], script)(staff)).toBe(expected ? name : undefined);
});

test.for(["Zelda,91337\n", "Zelda,eng\nYorick,ops\n", "Zelda\nR2\n"])(
  "the first line of %j is no header",
  (text) => expect(createNameFinder(["zelda.txt"], "")(text)).toBe("zelda.txt"),
);
