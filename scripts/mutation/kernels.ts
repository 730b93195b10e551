import { globSync, readFileSync } from "node:fs";
import { inRoot } from "../paths.ts";
import { type InstrumentedSource, instrument, type Mutant } from "./mutants.ts";

/** A critical part of the programs, and the tests that must detect its mutants. */
type MutationTarget = {
  readonly name: string;
  /** Glob patterns, relative to the repository root. */
  readonly files: readonly string[];
  readonly tests: readonly string[];
  /**
   * Exact titles of tests or `describe` blocks to skip, because they cover other code. A title that no
   * longer exists fails the run, so renaming a test cannot silently change what is counted.
   */
  readonly skipped?: readonly string[];
};

/** The ledger's conformance suite, on in-process PostgreSQL. */
const conformance = "ledger/store/pglite.test.ts";

/** Its sections that cover neither postings nor verification. */
const unrelatedSections = [
  "the door",
  "migrate",
  "apply",
  "the relay",
  "patience",
  "a database restored from a dump",
  "reads",
  "status counts what is not handed over, what waits and what is parked",
  "property: applying a file comes to the same as telling its events one by one",
  "property: so does handing over, with patience",
  "property: after any events the live table is the rebuilt one, row by row, and says what stands",
];

/** Property tests of admission that cover neither escrow nor search. */
const unrelatedProperties = [
  "property: a refusal names admitted operations only",
  "the questions of these laws are worth asking",
];

/** Files that only format messages are left out. */
export const mutationTargets: readonly MutationTarget[] = [
  {
    name: "money",
    files: ["ledger/money/{amount,apportion,convert,split}.ts"],
    tests: ["ledger/money/{money,split,published,apportion.law,turns.law}.test.ts"],
  },
  {
    name: "postings",
    files: [
      "ledger/journal/{append,append-all,build-postings,keys,stamps,stored-journal,uuidv7}.ts",
    ],
    tests: ["ledger/journal/*.test.ts", conformance],
    skipped: [
      ...unrelatedSections,
      "the second guard: a writer of raw SQL, stopped at COMMIT",
      "why it is deferred: an immediate check refuses every journal at its first line",
      "the third guard: code that rewrites history",
      "a plan made while the ledger is empty reads no whole table later",
      "a ledger broken in every way at once",
      "verify and rebuild",
      // One conflict stands for those in other fields, which have tests without a database.
      "and another date: refused, and nothing is written",
      "and another group: refused, and nothing is written",
      "and another kind: refused, and nothing is written",
      "and another lines[0].member: refused, and nothing is written",
      "and another lines[0].currency: refused, and nothing is written",
      "and another lines: refused, and nothing is written",
    ],
  },
  {
    name: "verify",
    files: ["ledger/audit/{heads,projection,verify,verify-chain,verify-guards,verify-history}.ts"],
    tests: [conformance],
    skipped: [
      ...unrelatedSections,
      "the guards",
      "append",
      "append many",
      "many events at once",
      "rebuilding the balances",
      "for people: by currency, with names and exact differences",
      // Other tests cover these ways to break a ledger.
      "a drifted row, a missing row and a row out of nowhere",
      "a stamp of another journal",
      "an amount moved between members, with the balances kept in step",
      "a line taken out",
      "a version renamed: a gap, and a reversal of nothing of its name",
      "an only version that is there twice",
      "an amended version that was never taken back",
      "a journal cut out of the middle, with all that points at it",
      "postings without a journal",
      "an event taken out of the outbox, one from another database, other decimals",
      "none, where nothing was tampered with",
      "a guard that is down: alter table postings disable trigger postings_append_only",
      "a guard that is down: alter table postings enable trigger postings_append_only",
      "a guard that is down: drop trigger journals_append_only on journals",
      "a guard that is down: alter table journals disable trigger journals_sealed",
      "a guard that is down: alter table postings enable replica trigger postings_of_a_journal",
      "a guard that is down: grant update on journals to ledger_app",
      "a guard that is down: grant truncate on postings to public",
      "a guard that is down: create role anon; grant update on members to anon",
      "a guard that is down: create role anon; grant insert (name) on groups to anon",
      "a guard that is down: alter table outbox owner to ledger_app",
      "a guard that is down: drop table exchange_reversals",
      "who may only read weakens nothing",
    ],
  },
  {
    name: "escrow",
    files: [
      "solver/admission/decide/{ascending,escrow,holders,initial-reasons,question,ranges}.ts",
    ],
    tests: [
      "solver/admission/decide/{decide,initial-reasons}.test.ts",
      "solver/admission/decide/{ascending,holders}.law.test.ts",
      "solver/admission/decide/ranges.property.test.ts",
      "solver/admission/decide/decide.property.test.ts",
    ],
    skipped: [
      ...unrelatedProperties,
      "property: in the order given, a component keeps its properties, whatever else is admitted",
      "property: a refusal by a property names as few as leave no order, and as few as give one",
    ],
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
      "solver/admission/decide/maximum.property.test.ts",
      "solver/admission/decide/decide.property.test.ts",
    ],
    skipped: [
      ...unrelatedProperties,
      "property: a refusal by a bound states a fact, and names as few as the fact needs",
      "property: past the table, with floors alone, the smallest debits of each key are the proof",
      "property: past the table, with floors and caps, what is chosen is within the bound",
      "property: past the table, what is chosen of a searched component has an order",
    ],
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
      "lib/formats/{engine/deploy-diff,json/json-difference,json/json-pointer}.ts",
      "engine/runs/{compare,differences}.ts",
    ],
    tests: [
      "lib/formats/{engine/deploy-diff,json/json-difference}.test.ts",
      "engine/runs/compare.test.ts",
    ],
  },
];

/** A target that is ready to run: its instrumented files, and its test files in order. */
export type LoadedTarget = {
  readonly name: string;
  readonly files: ReadonlyMap<string, InstrumentedSource>;
  /** A mutant's number is its index. */
  readonly mutants: readonly Mutant[];
  readonly tests: readonly string[];
  readonly skipped: readonly string[];
};

/** Reads and instruments a target's files. Throws if the name is unknown or a pattern matches nothing. */
export function loadTarget(name: string): LoadedTarget {
  const target = mutationTargets.find((each) => each.name === name);
  if (target === undefined) throw new Error(`unknown mutation target "${name}"`);
  const mutants: Mutant[] = [];
  const files = new Map<string, InstrumentedSource>();
  for (const file of expandGlobs(target.files)) {
    const source = readFileSync(inRoot(file), "utf8");
    const instrumented = instrument(file, source, mutants.length);
    files.set(file, instrumented);
    mutants.push(...instrumented.mutants);
  }
  const tests = expandGlobs(target.tests);
  // Run the quick tests before the property tests, which try many inputs.
  const isPropertyTest = (file: string) => file.endsWith(".law.test.ts");
  const ordered = [
    ...tests.filter((file) => !isPropertyTest(file)),
    ...tests.filter(isPropertyTest),
  ];
  return { name, files, mutants, tests: ordered, skipped: target.skipped ?? [] };
}

function expandGlobs(patterns: readonly string[]): readonly string[] {
  return patterns.flatMap((pattern) => {
    const matches = globSync(pattern, { cwd: inRoot() }).sort();
    if (matches.length === 0) throw new Error(`no file matches ${pattern}`);
    return matches;
  });
}
