import { globSync, readFileSync } from "node:fs";
import { inRoot } from "../paths.ts";
import { type Instrumented, instrument, type Mutant } from "./mutants.ts";

/** A critical part of the programs, and the tests that must notice faults in it. */
type Kernel = {
  readonly name: string;
  /** Patterns of paths, from the top of the repository. */
  readonly files: readonly string[];
  readonly tests: readonly string[];
  /** Matches the full names of tests to skip, because they cover other code. */
  readonly skipped?: RegExp;
};

/** The ledger's conformance suite, on in-process PostgreSQL. */
const conformance = "ledger/store/pglite.test.ts";

/** Its sections that cover neither postings nor verification. */
const elsewhere = "the door|migrate|apply|the relay|patience|restored|reads|status";

/** Files that only format messages are left out. */
export const kernels: readonly Kernel[] = [
  {
    name: "money",
    files: ["ledger/money/{amount,apportion,convert,split}.ts"],
    tests: ["ledger/money/{money,split,published,apportion.law}.test.ts"],
  },
  {
    name: "postings",
    files: [
      "ledger/journal/{append,append-all,build-postings,keys,stamps,stored-journal,uuidv7}.ts",
    ],
    tests: ["ledger/journal/*.test.ts", conformance],
    // One conflict stands for those in other fields, which have tests without a database.
    skipped: new RegExp(
      `${elsewhere}|(second|third) guard|it is deferred|verify and rebuild|broken in every|rebuilt|and another (?!lines\\[0\\]\\.amount)`,
    ),
  },
  {
    name: "verify",
    files: ["ledger/audit/{heads,projection,verify,verify-chain,verify-guards,verify-history}.ts"],
    tests: [conformance],
    // Runs only those cases of a broken ledger that no other test covers.
    skipped: new RegExp(
      `${elsewhere}|append|the guards|rebuilding|rebuilt|for people|in that way\\W+(?!\\W|zero|two|each|all|the last|a reversal|a role|a guard that is down: drop trigger journals)`,
    ),
  },
  {
    name: "escrow",
    files: [
      "solver/admission/decide/{ascending,escrow,holders,initial-reasons,question,ranges}.ts",
    ],
    tests: [
      "solver/admission/decide/{decide,initial-reasons}.test.ts",
      "solver/admission/decide/{ascending,holders}.law.test.ts",
      "solver/admission/decide/ranges.law.test.ts",
      "solver/admission/decide/decide.law.test.ts",
    ],
    skipped: /in the order given|refusal by a property|refusal names|worth asking/,
  },
  {
    name: "search",
    files: [
      "solver/orders/{groups,subset-table}.ts",
      "solver/admission/decide/{balance-table,components,decide,search}.ts",
    ],
    tests: [
      "solver/orders/{subset-table,subset-table.law,groups.law}.test.ts",
      "solver/admission/decide/{decide,components,readmission,balance-table.law}.test.ts",
      "solver/admission/decide/maximum.law.test.ts",
      "solver/admission/decide/decide.law.test.ts",
    ],
    skipped: /law: past the table|a refusal|worth asking/,
  },
  {
    name: "certificate",
    files: [
      "solver/certificate/{certificate,claim,components,deferred,inconclusive,keys}.ts",
      "solver/certificate/{ledger,price,range,whole}.ts",
    ],
    tests: ["solver/certificate/*.test.ts", "solver/admission/admit.cases.test.ts"],
  },
  {
    name: "manifest",
    files: [
      "formats/{deploy-diff,json-difference,json-pointer}.ts",
      "engine/runs/{compare,differences}.ts",
    ],
    tests: ["formats/{deploy-diff,json-difference}.test.ts", "engine/runs/compare.test.ts"],
  },
];

/** A kernel ready to run: its instrumented files, and its test files in order. */
export type KernelOnDisk = {
  readonly name: string;
  readonly files: ReadonlyMap<string, Instrumented>;
  /** A mutant's number is its index. */
  readonly mutants: readonly Mutant[];
  readonly tests: readonly string[];
  readonly skipped: RegExp | undefined;
};

/** Reads a kernel's files. Throws when no kernel has this name, or nothing matches a pattern. */
export function readKernel(name: string): KernelOnDisk {
  const kernel = kernels.find((each) => each.name === name);
  if (kernel === undefined) throw new Error(`there is no kernel "${name}"`);
  const mutants: Mutant[] = [];
  const files = new Map<string, Instrumented>();
  for (const file of matching(kernel.files)) {
    const source = readFileSync(inRoot(file), "utf8");
    const instrumented = instrument(file, source, mutants.length);
    files.set(file, instrumented);
    mutants.push(...instrumented.mutants);
  }
  const tests = matching(kernel.tests);
  // Quick tests before the laws, which try many inputs.
  const isLaw = (file: string) => file.endsWith(".law.test.ts");
  const ordered = [...tests.filter((file) => !isLaw(file)), ...tests.filter(isLaw)];
  return { name, files, mutants, tests: ordered, skipped: kernel.skipped };
}

function matching(patterns: readonly string[]): readonly string[] {
  return patterns.flatMap((pattern) => {
    const found = globSync(pattern, { cwd: inRoot() }).sort();
    if (found.length === 0) throw new Error(`no file matches ${pattern}`);
    return found;
  });
}
