/**
 * The rows of a table whose columns have one of the listed values. Columns are keys in the format of `toColumnKey`. An
 * empty map stands for all rows.
 */
export type RowSet = ReadonlyMap<string, readonly string[]>;

/** Entries of a unique index. */
export type KeySet = {
  readonly index: number;
  /** Restricts only the columns of the index. */
  readonly rows: RowSet;
  /** The column and the expression, such as a `nextval` call, that give each of these entries a value of its own. */
  readonly generator?: string | undefined;
};

/** An upper bound on what a statement or a transaction does to one table or sequence. */
export type RowAccess = {
  /** The rows on which its result and its writes depend. */
  readonly reads: readonly RowSet[];
  /** The existing rows that it updates, deletes or locks. */
  readonly locks: readonly RowSet[];
  /** The row versions that it creates. */
  readonly versions: readonly RowSet[];
  readonly addedKeys: readonly KeySet[];
  readonly removedKeys: readonly KeySet[];
  /** Whether a foreign key check looks up a row of this table, and locks it FOR KEY SHARE. */
  readonly checksKeys: boolean;
  /** Whether it takes a row lock that can block such a check. */
  readonly blocksKeyChecks: boolean;
  /** Whether its commit can change the result of such a check. */
  readonly changesKeyChecks: boolean;
  /** Whether it draws a value from this sequence. */
  readonly drawsId: boolean;
};

/** Row accesses by the oid of their table or sequence. */
export type RowFootprint = ReadonlyMap<number, RowAccess>;

export const noRowAccess: RowAccess = {
  reads: [],
  locks: [],
  versions: [],
  addedKeys: [],
  removedKeys: [],
  checksKeys: false,
  blocksKeyChecks: false,
  changesKeyChecks: false,
  drawsId: false,
};

/** Adds an access to a footprint. */
export function addRowAccess(
  footprint: Map<number, RowAccess>,
  oid: number,
  partial: Partial<RowAccess>,
): void {
  const [one, other] = [footprint.get(oid) ?? noRowAccess, { ...noRowAccess, ...partial }];
  footprint.set(oid, {
    reads: [...one.reads, ...other.reads],
    locks: [...one.locks, ...other.locks],
    versions: [...one.versions, ...other.versions],
    addedKeys: [...one.addedKeys, ...other.addedKeys],
    removedKeys: [...one.removedKeys, ...other.removedKeys],
    checksKeys: one.checksKeys || other.checksKeys,
    blocksKeyChecks: one.blocksKeyChecks || other.blocksKeyChecks,
    changesKeyChecks: one.changesKeyChecks || other.changesKeyChecks,
    drawsId: one.drawsId || other.drawsId,
  });
}

/** Returns the values that a footprint requires of each column, as text that is equal if the values are. */
export function getColumnSignatures(footprint: RowFootprint): ReadonlyMap<string, string> {
  const signatures = new Map<string, string>();
  for (const { reads, locks, versions } of footprint.values()) {
    for (const [index, rows] of [...reads, ...locks, ...versions].entries()) {
      for (const [column, values] of rows)
        signatures.set(column, `${signatures.get(column) ?? ""}${index}${JSON.stringify(values)}`);
    }
  }
  return signatures;
}
