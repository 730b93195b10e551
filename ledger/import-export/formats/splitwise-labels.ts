// Splitwise writes the whole export in the exporting user's language: the headers, the payment category and the rows
// of totals. These labels come from files that people published. In other languages, columns are identified by
// position, and `--payments` names the payment category.

/** The fixed columns of every export, in order. They are followed by one column for each person. */
export const splitwiseColumns = ["date", "description", "category", "cost", "currency"] as const;

export type SplitwiseColumn = (typeof splitwiseColumns)[number];

/** The header of each column, in lower case: English, German, Spanish, French, Italian, Portuguese. */
export const headerLabels: Readonly<Record<SplitwiseColumn, ReadonlySet<string>>> = {
  date: new Set(["date", "datum", "fecha", "data"]),
  description: new Set(["description", "beschreibung", "descripción", "descrizione", "descrição"]),
  category: new Set(["category", "kategorie", "categoría", "catégorie", "categorie", "categoria"]),
  cost: new Set(["cost", "kosten", "coste", "coût", "costo", "custo"]),
  currency: new Set(["currency", "währung", "moneda", "devise", "valuta", "moeda"]),
};

/** The category of payments. */
export const paymentLabels: ReadonlySet<string> = new Set([
  "payment",
  "zahlung",
  "pago",
  "paiement",
  "pagamento",
  "betaling",
  "płatność",
]);

/** The description of the rows at the end that repeat what each person is owed. */
export const totalLabels: ReadonlySet<string> = new Set([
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
