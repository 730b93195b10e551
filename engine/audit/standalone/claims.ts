/** What one document states about a file. `from` is the document, and `where` the location shown in messages. */
export type Claim = {
  from: string;
  where: string;
  sha256?: string;
  bytes?: number;
  schema?: string;
  /** The host is configured not to serve the file. */
  isUnserved?: boolean;
};

/** The claims about each file, by its path. */
export type Claims = Map<string, Claim[]>;

/** Records what a document states about a file: that it exists, and perhaps its digest, size or schema. */
export function addClaim(claims: Claims, name: string, claim: Claim): void {
  claims.set(name, [...(claims.get(name) ?? []), claim]);
}
