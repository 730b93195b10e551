import { decodeInterleaving } from "@receipts/formats/solver/interleaving.ts";
import { interleave } from "../../solver/index.ts";
import { readRepositoryFile } from "./corpus.ts";
import { mutatedTexts } from "./mutate.ts";
import { assertThat, type FuzzSubject, type FuzzVerdict } from "./subject.ts";

const directory = "content/demos/interleaving/lost-update";
const sources = ["account.bosatsu", "account.properties.bosatsu"].map((name) => ({
  path: name,
  text: readRepositoryFile(`${directory}/${name}`),
}));
const scenario = { path: "s.json", text: readRepositoryFile(`${directory}/apart.json`) };

/** Step limits for the search and for each handler, so that every scenario terminates. */
const limits = { bound: 2000, stepsMax: 10_000 };

async function checkInterleave(request: Parameters<typeof interleave>[0]): Promise<FuzzVerdict> {
  const response = await interleave({ ...request, ...limits });
  if (response.ok) {
    assertThat(response.document !== "", "no result");
    return "accepted";
  }
  assertThat(/\S/.test(response.printed), "no error message");
  return "rejected";
}

const result = readRepositoryFile("accepted/interleaving/lost-update/interleaving.json");
const ids = decodeInterleaving(result).schedule?.map(({ operation }) => operation) ?? [];

export const interleavingSubjects: readonly FuzzSubject[] = [
  {
    name: "interleaving scenario",
    inputs: mutatedTexts([scenario.text, readRepositoryFile(`${directory}/at-once.json`)]),
    testRunCount: 60,
    check: (text) => checkInterleave({ sources, scenario: { path: "s.json", text } }),
  },
  {
    name: "schedule",
    inputs: mutatedTexts([result, JSON.stringify(ids)]),
    testRunCount: 60,
    check: (text) => checkInterleave({ sources, scenario, replay: { path: "r.json", text } }),
  },
];
