import { runOverFiles } from "@receipts/command-line/run-over-files.ts";
import { certify } from "../../solver/certificate/certificate.ts";
import { yichusInShell } from "../../solver/shell-commands.ts";
import { nearly } from "./mutate.ts";
import { must, type Subject, type Verdict } from "./subject.ts";

type Files = Readonly<Record<"rules.json" | "batch.csv" | "state.csv", string>>;

const usual: Files = {
  "rules.json": `{
  "operations": {
    "move": { "takes": ["source"], "adds": ["target"], "amount": "amount", "notes": ["memo"] },
    "visit": { "adds": ["target"] }
  },
  "limits": { "floor": { "atLeast": "0.00" }, "cap": { "atMost": 900.5, "key": "bo" }, "all": { "atMost": 99999, "sumOf": ["ann", "bo"] } },
  "newKeys": 0
}`,
  "batch.csv":
    'id,operation,source,target,amount,memo\nrent,move,ann,bo,"1,150.00",May\ntea,move,bo,cy ,2.5,"a, ""b"""\nv,visit,,ann,,\n',
  "state.csv": 'account,owner,balance\nann,"Lee, Ann",1200.50\nbo,,60\n"cy ",Cy,0\n',
};

/** Runs the command. A result must certify, and its next state must be read back unchanged. */
async function judge(files: Files): Promise<Verdict> {
  const first = await admit(files);
  if (first.exitCode === 2) {
    must(first.files.length === 0 && first.stdout === "", "a refusal with output");
    must(/^(?:rules\.json|batch\.csv|state\.csv|The operation )/.test(first.stderr), first.stderr);
    must(!/^rules\.json:\d+:\d+(?:\n|: [A-Z])/.test(first.stderr), `generated: ${first.stderr}`);
    return "refused";
  }
  must(first.exitCode <= 1 && certify(first.stdout).ok, `exit ${first.exitCode}: ${first.stderr}`);
  const next = first.files[0]?.text ?? "";
  const again = await admit({ ...files, "batch.csv": "[]", "state.csv": next });
  // A limit may name a key that only the batch had.
  if (again.stderr.includes("which the limit")) return "taken";
  must(again.files[0]?.text === next, `not read back: ${next}${again.stderr}`);
  return "taken";
}

function admit(files: Files) {
  const args =
    "admit rules.json --batch batch.csv --state state.csv --next-state next --scale 2 --key-column account --format json";
  const named = Object.entries(files).map(([name, text]) => ({ name, text }));
  return runOverFiles(yichusInShell, { args: args.split(" "), files: named }, {});
}

function subject(name: string, file: keyof Files, ...others: readonly string[]): Subject {
  const inputs = nearly([usual[file], ...others]);
  return { name, inputs, fewRuns: 40, judge: (text) => judge({ ...usual, [file]: text }) };
}

export const tableSubjects: readonly Subject[] = [
  subject(
    "CSV batch",
    "batch.csv",
    "Transfers\r\n\r\nOperation;Source;Target;Amount\r\nmove;ann;bo;1.000,5\r\nmove;bo;dee;3\r\n",
  ),
  subject(
    "CSV state",
    "state.csv",
    "balance;account\n1.200,50;ann\n(3);bo\n7;cy \n1.204,50;Total\n",
  ),
  subject("JSON rules", "rules.json"),
];
