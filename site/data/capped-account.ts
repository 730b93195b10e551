import { extractBatch, type Transfer } from "../views/escrow/decide.ts";
import type { StepAxis } from "../views/escrow/step-chart.ts";
import { loadAdmission } from "./admission.ts";
import { failBuild } from "./fail-build.ts";

/** Loads an admission run, and the account that `select` names, for a step chart. Fails the build unless it has a cap. */
export function loadCappedAccount(
  id: string,
  select: (transfers: readonly Transfer[]) => string | undefined,
  where?: string,
) {
  const { run, admission } = loadAdmission(id, where);
  const { accounts, transfers } = extractBatch(admission);
  const name = select(transfers);
  const account =
    accounts.find((candidate) => candidate.name === name) ??
    failBuild(where, `the run "${id}" has no such transfer`);
  const axis: StepAxis = {
    account: account.name,
    initial: account.initial,
    cap: account.maxBalance ?? failBuild(where, `the account ${account.name} has no cap`),
    pointer: `/keys/${accounts.indexOf(account)}`,
  };
  return { run, admission, accounts, transfers, account, axis };
}
