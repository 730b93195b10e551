/**
 * Whether this run includes the nightly tests: further seeds, sizes, clients and versions of cases that CI has.
 * It is false only in a full run of a test command without `TEST_ALL`, so a file that is named on the
 * command line runs whole.
 */
export const includesNightly = process.env["TEST_WITHOUT_NIGHTLY"] !== "1";

/** Returns these rows of a case table, or none if this run leaves out the nightly tests. */
export function nightly<const Row>(...rows: readonly Row[]): readonly Row[] {
  return includesNightly ? rows : [];
}
