// Splitwise writes a whole export in the language of whoever exports it: the headings, the category of payments
// and the rows with totals. These words are from files that people published; in other languages columns are
// known by their place, and `--payments` says what payments are called.

/** The columns of each export, in their order. After them comes a column for each person. */
export const columns = ["date", "description", "category", "cost", "currency"] as const;

export type Column = (typeof columns)[number];

/** What a column is called, in lower case: English, German, Spanish, French, Italian, Portuguese. */
export const headings: Readonly<Record<Column, ReadonlySet<string>>> = {
  date: new Set(["date", "datum", "fecha", "data"]),
  description: new Set(["description", "beschreibung", "descripción", "descrizione", "descrição"]),
  category: new Set(["category", "kategorie", "categoría", "catégorie", "categorie", "categoria"]),
  cost: new Set(["cost", "kosten", "coste", "coût", "costo", "custo"]),
  currency: new Set(["currency", "währung", "moneda", "devise", "valuta", "moeda"]),
};

/** The category of payments. */
export const paymentWords: ReadonlySet<string> = new Set([
  "payment",
  "zahlung",
  "pago",
  "paiement",
  "pagamento",
  "betaling",
  "płatność",
]);

/** The description of the rows at the end that repeat what each person is owed. */
export const totalWords: ReadonlySet<string> = new Set([
  "total balance",
  "gesamtbilanz",
  "gesamtsaldo",
  "saldo total",
  "solde total",
  "bilancio totale",
  "saldo totale",
  "totaal saldo",
  "saldo całkowite",
]);

/** Normalises a word for lookup in the sets above. */
export function plainWord(text: string): string {
  return text.normalize("NFKC").trim().replaceAll(/\s+/g, " ").toLowerCase();
}
