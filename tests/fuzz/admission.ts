import { memoryFiles } from "@receipts/command-line/memory-files.ts";
import { decodeBatch } from "@receipts/formats/solver/batch.ts";
import { decodeDeferred } from "@receipts/formats/solver/deferred.ts";
import { certify } from "../../solver/certificate/certificate.ts";
import { admit } from "../../solver/index.ts";
import { verifyCertificate } from "../../solver/tasks/verify-certificate.ts";
import { nearly } from "./mutate.ts";
import { must, type Subject } from "./subject.ts";
import { textOf, textsUnder } from "./texts.ts";

const folder = "content/demos/admission";
const batches = [`${folder}/batch-sample.json`, `${folder}/batch-24.json`].map(textOf);
const sources = ["ledger.bosatsu", "ledger.spec.bosatsu", "ledger_handlers.bosatsu"].map(
  (name) => ({
    path: name,
    text: textOf(`${folder}/${name}`),
  }),
);

const batch: Subject = {
  name: "batch decoder",
  inputs: nearly(batches),
  fewRuns: 2000,
  judge: (text) => {
    const decoded = decodeBatch(text);
    if (decoded.ok) return "taken";
    const { code, pointer, position, message } = decoded.problem;
    must(message !== "", "a problem without words");
    must(code === "json" ? position !== undefined : /^(\/|$)/.test(pointer), "no place");
    return "refused";
  },
};

/** Whatever is admitted adds up; whatever is not has one error that names the batch, and no result. */
const admission: Subject = {
  name: "admission of a batch",
  inputs: nearly(batches),
  fewRuns: 60,
  judge: async (text) => {
    const answer = await admit({ sources, batch: { path: "b.json", text } });
    if (!answer.ok) {
      must(/^b\.json(:\d+:\d+: |: at \/|: )/.test(answer.printed), answer.printed);
      return "refused";
    }
    const certified = certify(answer.document);
    must(certified.ok, `does not add up: ${JSON.stringify(certified)}`);
    return "taken";
  },
};

const results = textsUnder("accepted/admission", "admission.json");

const certificate: Subject = {
  name: "certificate checker",
  inputs: nearly(results),
  fewRuns: 150,
  judge: (text) => {
    const said = { out: "", error: "" };
    const status = verifyCertificate(
      { file: "r.json" },
      {
        files: memoryFiles([{ name: "r.json", text }]),
        out: (words) => {
          said.out += words;
        },
        error: (words) => {
          said.error += words;
        },
      },
    );
    if (status === 0) return "taken";
    must(
      status === 1
        ? said.out !== ""
        : /^r\.json: (invalid JSON|(this is )?not an? )/.test(said.error),
      said.error,
    );
    return "refused";
  },
};

const deferred: Subject = {
  name: "deferred operations",
  inputs: nearly([
    JSON.stringify({
      schema: "yichus.deferred/1",
      operations: JSON.parse(batches[0] ?? "[]").map((each: object, age: number) => {
        return { ...each, age: age + 1 };
      }),
    }),
  ]),
  fewRuns: 1500,
  judge: (text) => {
    const decoded = decodeDeferred(text);
    must(decoded.ok || decoded.problem.message !== "", "a problem without words");
    return decoded.ok ? "taken" : "refused";
  },
};

export const admissionSubjects: readonly Subject[] = [batch, admission, certificate, deferred];
