import type { Source } from "../../bosatsu/tree/source.ts";
import type { CaseProperty, KnownAnswer } from "./known-answers.testing.ts";

/**
 * Generates the Bosatsu sources for a known-answer test case: the ledger with its limits, the specification, and a
 * handler whose guard checks the same limits. `name` prefixes the packages, so that several cases can be compiled
 * together.
 */
export function generateCaseSources(name: string, { problem }: KnownAnswer): readonly Source[] {
  const { bounds, properties } = problem;
  const initialBalances = problem.accounts.reduce(
    (dict, { key, balance }) => `${dict}.add_key(${quote(key)}, ${balance})`,
    "empty_Dict(string_Order)",
  );
  const limits = bounds.map(({ limit }, index) => `def limit_${index}(_: String) -> Int: ${limit}`);
  const limitChecks = bounds.map(({ kind, key }, index) => {
    const check =
      kind === "at_least"
        ? `(limit_${index}(key) <= balance).or(before <= balance)`
        : `(balance <= limit_${index}(key)).or(balance <= before)`;
    return key === undefined ? check : `not(key.eq_String(${quote(key)})).or(${check})`;
  });
  const limitNameList = bounds.map((_, index) => `, limit_${index}`).join("");
  const ledger = `package ${name}/Ledger

export (Transfer(), opening, balance_of, permits${limitNameList})

struct Transfer(source: String, target: String, amount: Int)

opening: Dict[String, Int] = ${initialBalances}

def balance_of(state: Dict[String, Int], key: String) -> Int:
  match state.get_key(key):
    case Some(balance): balance
    case None: 0

def operator <=(left: Int, right: Int) -> Bool:
  cmp_Int(left, right) matches LT | EQ

${limits.join("\n\n")}

def keeps_limits(key: String, before: Int, change: Int) -> Bool:
  balance = before.add(change)
  ${["key.eq_String(key)", "balance <= balance", ...limitChecks].reduce((conjunction, condition) => `${conjunction}.and(${condition})`)}

def permits(state: Dict[String, Int], Transfer(source, target, amount): Transfer) -> Bool:
  if source.eq_String(target): True
  else:
    debited = keeps_limits(source, balance_of(state, source), 0.sub(amount))
    debited.and(keeps_limits(target, balance_of(state, target), amount))
`;
  const declaredBounds = bounds.map(({ name: bound, kind, key }, index) => {
    const keys = key === undefined ? "AllKeys" : `Key(${quote(key)})`;
    return `    ${kind === "at_least" ? "AtLeast" : "AtMost"}(${quote(bound)}, ${keys}, limit_${index}),`;
  });
  const declaredProperties = properties.map((property) => {
    const scope = property.scope === "step" ? "KeyProperty" : "CommitProperty";
    return `    ${scope}(${quote(property.name)}, [${formatKeyList(property)}], ${formatPredicate(property)}),`;
  });
  const usedImports = [
    "AtLeast",
    "AtMost",
    "AllKeys",
    "Key",
    "KeyProperty",
    "CommitProperty",
  ].filter((imported) =>
    [...declaredBounds, ...declaredProperties].some((line) =>
      new RegExp(`\\b${imported}\\b`).test(line),
    ),
  );
  const specification = `package ${name}/Spec

from Yichus/Spec import ${["Spec", "Operation", "Dec", "Inc", "Entries", ...usedImports].join(", ")}
from ${name}/Ledger import Transfer, opening${limitNameList}

export spec
exposes Yichus/Spec

def source_of(Transfer(source, _, _): Transfer) -> String: source

def target_of(Transfer(_, target, _): Transfer) -> String: target

def amount_of(Transfer(_, _, amount): Transfer) -> Int: amount

spec: Spec[Dict[String, Int]] = Spec {
  cell: "accounts",
  initial: opening,
  view: Entries(state -> state, balance -> balance),
  operations: [Operation("transfer", [Dec(source_of, amount_of), Inc(target_of, amount_of)])],
  bounds: [
${declaredBounds.join("\n")}
  ],
  properties: [
${declaredProperties.join("\n")}
  ],
}
`;
  const handlers = `package ${name}/Handlers

from Yichus/IO import bind, cell, pure, read, write
from ${name}/Ledger import Transfer, opening, balance_of, permits

export (accounts, transfer)
exposes (${name}/Ledger, Yichus/IO)

accounts = cell("accounts", opening)

def transfer(Transfer(source, target, amount) as request: Transfer):
  now <- accounts.read().bind()
  if now.permits(request):
    debited = now.add_key(source, balance_of(now, source).sub(amount))
    credited = debited.add_key(target, balance_of(debited, target).add(amount))
    _ <- accounts.write(credited).bind()
    pure(True)
  else:
    pure(False)
`;
  return [
    { path: `${name}/ledger.bosatsu`, text: ledger },
    { path: `${name}/spec.bosatsu`, text: specification },
    { path: `${name}/handlers.bosatsu`, text: handlers },
  ];
}

/** Returns the batch of a case with its operations unchanged, including malformed ones. */
export function generateCaseBatch({ problem }: KnownAnswer): string {
  return JSON.stringify(
    problem.ops.map(({ id, op, ...input }) => ({
      ...(id === undefined ? {} : { id }),
      ...(op === undefined ? {} : { operation: op }),
      input,
    })),
  );
}

function quote(value: string): string {
  return JSON.stringify(value).replaceAll("$", "\\$");
}

function formatKeyList(property: CaseProperty): string {
  const keys = property.kind === "sumEven" ? property.keys : [property.key];
  return keys.map(quote).join(", ");
}

/** Returns a predicate over the list of balances; with one key, their sum is that key's balance. */
function formatPredicate(property: CaseProperty): string {
  const sum = "balances.foldl_List(0, add)";
  switch (property.kind) {
    case "even":
    case "sumEven":
      return `balances -> ${sum}.mod_Int(2).eq_Int(0)`;
    case "notEqual":
      return `balances -> not(${sum}.eq_Int(${property.value}))`;
    case "mod": {
      const remainder = `${sum}.mod_Int(${property.m})`;
      const comparisons = property.in.map((allowed) => `${remainder}.eq_Int(${allowed})`);
      return `balances -> ${comparisons.reduce((disjunction, comparison) => `${disjunction}.or(${comparison})`, "False")}`;
    }
  }
}
