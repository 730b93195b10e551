// Idempotency keys for journals. They consist only of ids and versions, so a retry from any process computes the same
// key.

export function getExpenseKey(expense: string, version: number): string {
  return `expense:${expense}:v${version}`;
}

export function getSettlementKey(settlement: string): string {
  return `settlement:${settlement}`;
}

export function getWriteOffKey(writeOff: string): string {
  return `write_off:${writeOff}`;
}

export function getExchangeKey(exchange: string): string {
  return `exchange:${exchange}`;
}

/** Returns the key of the journal that reverses the journal with this key. */
export function getReversalKey(key: string): string {
  return `${key}:reversal`;
}
