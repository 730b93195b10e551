import type { RulesDeclaration } from "../admission/rules/declaration.ts";
import { generateProgram, type ProgramOptions } from "../admission/rules/generate-program.ts";

/** The initial contents of a project directory. */
type Template = {
  readonly declaration: RulesDeclaration;
  readonly programOptions: ProgramOptions;
  /** The initial balances, as CSV. */
  readonly balances: string;
  /** A CSV batch that cannot be admitted in full. */
  readonly batch: string;
  /** Suggested first edits, one per line. */
  readonly suggestedEdits: readonly [string, string, string];
};

const noFields = { takes: [], adds: [], notes: [] };

const templates = {
  transfer: {
    declaration: {
      operations: {
        transfer: { ...noFields, takes: ["source"], adds: ["target"], amount: "amount" },
      },
      limits: { "no overdraft": { atLeast: 0 } },
    },
    programOptions: {
      package: "Transfer",
      description: "Transfers between accounts, with no overdrafts.",
    },
    balances: "account,balance\nann,200\nbo,60\ncy,40\n",
    batch: "id,source,target,amount\nrent,ann,bo,150\ngift,ann,cy,80\nlunch,bo,cy,20\n",
    suggestedEdits: [
      "List your accounts in balances.csv, with amounts in minor units such as cents.",
      'Add a cap: put `AtMost("cap", Key("cy"), _ -> 500)` in the list of bounds.',
      "Add a fee: one more `Dec` in the specification, and one more `with_change` in the handler.",
    ],
  },
  seats: {
    declaration: {
      operations: {
        reserve: { ...noFields, takes: ["show"], amount: "seats", notes: ["customer"] },
        release: { ...noFields, adds: ["show"], amount: "seats" },
      },
      limits: { "not oversold": { atLeast: 0 }, "the hall": { atMost: 150 } },
    },
    programOptions: { package: "Seats", description: "Seat reservations and releases for shows." },
    balances: "show,free\nmatinee,40\nevening,120\nlate,12\n",
    batch:
      "id,operation,show,seats,customer\nr1,reserve,late,8,ann\nr2,release,late,4,\nr3,reserve,late,6,bo\nr4,reserve,evening,2,cy\n",
    suggestedEdits: [
      "List your shows and their free seats in balances.csv.",
      "Change the hall's capacity: edit the `AtMost` bound.",
      "Add a field such as a price to a reservation: edit its `struct` and each pattern that matches it.",
    ],
  },
  budget: {
    declaration: {
      operations: {
        approve: { ...noFields, takes: ["department"], amount: "cost", notes: ["approver"] },
      },
      limits: {
        "department budget": { atLeast: 0 },
        "company reserve": { atLeast: 50_000, sumOf: ["sales", "it", "hr"] },
      },
    },
    programOptions: {
      package: "Budget",
      description: "Spending limits for each department and for the company.",
    },
    balances: "department,left\nsales,30000\nit,60000\nhr,5000\n",
    batch:
      "id,department,cost,approver\np1,sales,20000,kim\np2,it,20000,lee\np3,sales,15000,kim\np4,it,9000,lee\n",
    suggestedEdits: [
      "List your departments and their remaining budgets in balances.csv.",
      "Change the reserve and the departments that share it: edit the `SumOf` bound.",
      "Add refunds: a `cancel` operation with an `Inc`, like `release` in the seats template.",
    ],
  },
  quota: {
    declaration: {
      operations: {
        call: { ...noFields, takes: ["customer"], amount: "weight", notes: ["endpoint"] },
      },
      limits: { quota: { atLeast: 0 } },
      newKeys: 100,
    },
    programOptions: {
      package: "Quota",
      description: "API call quotas. A new customer starts with 100.",
      defaults: { weight: "1" },
    },
    balances: "customer,left\nacme,60\nbob,3\n",
    batch:
      "id,customer,weight,endpoint\nc1,bob,2,/search\nc2,bob,5,/export\nc3,acme,,/search\nc4,newcomer,1,/search\n",
    suggestedEdits: [
      "List your customers and their remaining quotas in balances.csv.",
      "Change a new customer's quota: edit `new_keys` and the same number in `with_change`.",
      "Refuse expensive calls: add a `Require` to the specification and the same check to the handler.",
    ],
  },
  points: {
    declaration: {
      operations: {
        earn: { ...noFields, adds: ["member"], amount: "cents" },
        redeem: { ...noFields, takes: ["member"], amount: "points" },
        gift: { ...noFields, takes: ["giver"], adds: ["receiver"], amount: "points" },
      },
      limits: { "no debt": { atLeast: 0 }, cap: { atMost: 10_000 } },
      newKeys: 0,
    },
    programOptions: {
      package: "Points",
      description: "Loyalty points that members earn, redeem and give to each other.",
      effects: { earn: "points_for(cents)" },
      helpers:
        "# Two points for each whole euro.\ndef points_for(cents: Int) -> Int: cents.div(100).mul(2)",
    },
    balances: "member,points\nann,9800\nbo,1200\ncy,0\n",
    batch:
      "id,operation,member,cents,points,giver,receiver\ne1,earn,ann,12050,,,\nx1,redeem,ann,,500,,\ng1,gift,,,1000,bo,cy\nx2,redeem,cy,,300,,\n",
    suggestedEdits: [
      "List your members and their points in balances.csv.",
      "Change the points per euro: edit `points_for`, which the specification and the handler share.",
      "Change the cap: edit the `AtMost` bound.",
    ],
  },
} satisfies Record<string, Template>;

export const templateNames = ["transfer", "seats", "budget", "quota", "points"] as const;

type TemplateName = (typeof templateNames)[number];

/** Returns the files of a new project directory, by name. */
export function getTemplateFiles(name: TemplateName): ReadonlyMap<string, string> {
  const { declaration, programOptions, balances, batch, suggestedEdits }: Template =
    templates[name];
  const rows = balances.trimEnd().split("\n").slice(1);
  const initialBalances = rows.map((row): [string, string] => {
    const [key = "", balance = ""] = row.split(",");
    return [key, balance];
  });
  return new Map([
    [`${name}.bosatsu`, generateProgram(declaration, { ...programOptions, initialBalances })],
    [`${name}_test.bosatsu`, generateTests(programOptions.package)],
    ["balances.csv", balances],
    ["batch.csv", batch],
    ["README.md", generateReadme(name, programOptions.description, suggestedEdits)],
  ]);
}

function generateTests(name: string): string {
  return `# \`yichus test .\` runs these.
package ${name}/Test

from ${name} import with_change

tests = TestSuite("balances", [
  Assertion({"a": 5}.with_change("a", 2).get_key("a") matches Some(7), "a change is added"),
  Assertion({"a": 5, "b": 1}.with_change("a", 2).get_key("b") matches Some(1), "other balances are unchanged"),
])
`;
}

function generateReadme(
  name: string,
  description: string,
  suggestedEdits: Template["suggestedEdits"],
): string {
  return `# ${name}

${description}

\`\`\`sh
yichus admit . --batch batch.csv --state balances.csv --next-state after.csv --explain
yichus hunt .      # searches for a batch on which the handlers drift from the specification
yichus test .
yichus watch . --batch batch.csv --state balances.csv   # reruns on every save
\`\`\`

Suggested first edits (in ${name}.bosatsu unless another file is named):

${suggestedEdits.map((line) => `- ${line}`).join("\n")}
`;
}
