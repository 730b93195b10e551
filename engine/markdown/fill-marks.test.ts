import { expect, test } from "vitest";
import { fillMarks, markedRuns } from "./fill-marks.ts";

const files: Readonly<Record<string, string>> = {
  "people.json": '{"cities": 2, "people": 1818353, "names": ["Kyoto", "Nara"]}',
  "table.csv": "city,share\nKyoto,80\nNara,19\n",
  "spaced.tsv": "city\tshare\nKyoto\t80\n",
  "marks.csv": '"city, town";share\r\nKyoto;80,5\r\n',
  "said.txt": "first\nsecond\n",
};

const filled = (text: string) =>
  fillMarks(text, (id, file) => {
    const content = id === "cities/people" ? files[file] : undefined;
    return content === undefined ? undefined : Buffer.from(content);
  });

test.for([
  ["people.json /people", "1818353"],
  ["people.json /names/1", "Nara"],
  ["table.csv /0/share", "80"],
  ["spaced.tsv /0/share", "80"],
  ["marks.csv /0/share", "80,5"],
  ["said.txt /1", "second"],
  ["table.csv", "\n\n| city | share |\n| --- | --- |\n| Kyoto | 80 |\n| Nara | 19 |\n\n"],
  ["said.txt", "\n\n```\nfirst\nsecond\n```\n\n"],
] as const)("%s is shown as %j", ([place, shown]) => {
  const marked = (between: string) =>
    `There: <!-- receipts cities/people ${place} -->${between}<!-- /receipts -->.`;
  expect(filled(marked("?")).text).toBe(marked(shown));
  expect(filled(marked(shown)).problems).toEqual([]);
});

test.for([
  ["people.json /towns", "people.json has cities, people, names"],
  ["people.json /people/0", "people.json at /people has only the value 1818353"],
  ["people.json /names", "people.json at /names has 2 entries, from /0 on"],
  ["table.csv /5/share", "table.csv has 2 entries, from /0 on"],
  ["no.json /a", "the run has no output no.json"],
] as const)("%s leads nowhere, and is left as it is", ([place, sentence]) => {
  const text = `\n<!-- receipts cities/people ${place} -->1<!-- /receipts -->`;
  expect(filled(text)).toEqual({
    text,
    problems: [{ line: 2, sentence: `cities/people: ${sentence}` }],
  });
});

test("a mark in code is an example, and stays as it is", () => {
  const mark = "<!-- receipts cities/people people.json /people -->1<!-- /receipts -->";
  const text = `\`\`\`md\n${mark}\n\`\`\`\nor \`${mark}\`\n`;
  expect(filled(text)).toEqual({ text, problems: [] });
  expect(markedRuns(text).size).toBe(0);
  expect(filled(`${text}${mark}`).problems).toHaveLength(1);
});
