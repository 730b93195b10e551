const expectedDinner = "2026-10-01 Dinner: Ann 20.00 EUR for Ann 10.00 EUR, Bea 10.00 EUR";
export const expectedPayment = "2026-10-03 Bea paid Ann 4.00 EUR";

/** Sample exports in the forms that users have: a title, the file's text, and the expected entries. */
export const splitwiseExports: readonly (readonly [string, string, readonly string[]])[] = [
  [
    "an English export with a totals row",
    `Date,Description,Category,Cost,Currency,Ann,Bea

2026-10-01,Dinner,Dining out,20.00,EUR,10.00,-10.00
2026-10-03,Bea paid Ann,Payment,4.00,EUR,-4.00,4.00

2026-10-31,Total balance, , ,EUR,6.00,-6.00
`,
    [expectedDinner, expectedPayment],
  ],
  [
    "a German export",
    `Datum,Beschreibung,Kategorie,Kosten,Währung,Ann,Bea
2026-10-01,Dinner,Essen,20.00,EUR,10.00,-10.00
2026-10-03,Bea hat Ann bezahlt,Zahlung,4.00,EUR,-4.00,4.00
2026-10-31,Gesamtbilanz, , ,EUR,6.00,-6.00
`,
    [expectedDinner, expectedPayment],
  ],
  [
    "a French export with decimal commas",
    `Date,Description,Catégorie,Coût,Devise,Ann,Bea
2026-10-01,Dinner,Restaurant,"20,00",EUR,"10,00","-10,00"
2026-10-03,Bea a payé Ann,Paiement,"4,00",EUR,"-4,00","4,00"
2026-10-31,Solde total,Total, ,EUR,"6,00","-6,00"
`,
    [expectedDinner, expectedPayment],
  ],
  [
    "an export in an unknown language",
    `日付,説明,カテゴリ,金額,通貨,Ann,Bea
2026-10-01,Dinner,食事,20.00,EUR,10.00,-10.00
2026-10-03,BeaさんがAnnさんに,支払,4.00,EUR,-4.00,4.00
2026-10-03,Bea → Ann,支払,1.00,EUR,-1.00,1.00
2026-10-31,合計, , ,EUR,5.00,-5.00
`,
    [expectedDinner, expectedPayment, "2026-10-03 Bea paid Ann 1.00 EUR"],
  ],
  [
    "a friend's export with a note above the header",
    `Note: does not include group expenses

Date,Description,Category,Cost,Currency,Ann,Bea

2026-10-01,Dinner,Dining out,20.00,EUR,10.00,-10.00
`,
    [expectedDinner],
  ],
  [
    "an export with an empty cost",
    `Date,Description,Category,Cost,Currency,Ann,Bea
2026-10-02,Rent,Rent,,EUR,212.50,-212.50
 , , , , , ,
`,
    ["2026-10-02 Rent: Ann 212.50 EUR for Bea 212.50 EUR"],
  ],
  [
    "an export with yen split in thirds",
    `Date,Description,Category,Cost,Currency,Ann,Bea,Cal
2026-10-02,Ramen,Dining out,1000.00,JPY,666.67,-333.33,-333.34
`,
    ["2026-10-02 Ramen: Ann 1,000 JPY for Ann 333 JPY, Bea 333 JPY, Cal 334 JPY"],
  ],
  [
    "an export in which several members settle in one row",
    `Date,Description,Category,Cost,Currency,Ann,Bea,Cal
2026-10-02,Settle all balances,Payment,20.00,EUR,-20.00,12.00,8.00
2026-10-03,Settle all balances,Payment,0.00,EUR,0.00,0.00,0.00
`,
    ["2026-10-02 Bea paid Ann 12.00 EUR", "2026-10-02 Cal paid Ann 8.00 EUR"],
  ],
  [
    "an export saved by a US spreadsheet",
    `Date,Description,Category,Cost,Currency,Ann,Bea,,
10/1/2026,Dinner,Dining out,20,EUR,10,-10,,
10/13/2026,Rent,Rent,"1,200.00",EUR,600,(600),,
,,,,,,,,
`,
    [expectedDinner, "2026-10-13 Rent: Ann 1,200.00 EUR for Ann 600.00 EUR, Bea 600.00 EUR"],
  ],
  [
    "an export saved by a German spreadsheet",
    `Date;Description;Category;Cost;Currency;Ann;Bea
01.10.2026;Dinner;Dining out;20;EUR;10;-10
13.10.2026;Rent;Rent;1.200;EUR;600;-600
`,
    [expectedDinner, "2026-10-13 Rent: Ann 1,200.00 EUR for Ann 600.00 EUR, Bea 600.00 EUR"],
  ],
  [
    "an export with an extra column and reordered columns",
    `Currency,Date,Note,Description,Cost,Category,Bea,Ann
eur,2026-10-01,at last,Dinner,20.00,Dining out,-10.00,10.00
`,
    [expectedDinner],
  ],
];
