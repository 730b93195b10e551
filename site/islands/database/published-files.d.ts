declare module "receipts:database-files" {
  export const databaseFiles: import("./files.ts").DatabaseFiles;
  /** The database files whose cluster already contains the published ledger. */
  export const ledgerFiles: import("./files.ts").DatabaseFiles;
}

declare module "receipts:ledger-events" {
  /** The path of the events file that produced the published ledger, relative to the repository root. */
  export const ledgerEvents: string;
}
