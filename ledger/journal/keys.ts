// Idempotency keys. They consist only of ids and versions, so a retry from any process gets the same one.

export function expenseKey(expense: string, version: number): string {
  return `expense:${expense}:v${version}`;
}

export function settlementKey(settlement: string): string {
  return `settlement:${settlement}`;
}

export function writeOffKey(writeOff: string): string {
  return `write_off:${writeOff}`;
}

export function exchangeKey(exchange: string): string {
  return `exchange:${exchange}`;
}

/** Returns the key of the journal that reverses the journal with this key. */
export function reversalKey(key: string): string {
  return `${key}:reversal`;
}
