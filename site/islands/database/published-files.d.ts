declare module "receipts:database-files" {
  export const databaseFiles: import("./files.ts").DatabaseFiles;
  /** The database files with the published ledger in the cluster. */
  export const ledgerFiles: import("./files.ts").DatabaseFiles;
}

declare module "receipts:ledger-events" {
  /** The file of events that made the published ledger, from the top of the repository. */
  export const ledgerEvents: string;
}
