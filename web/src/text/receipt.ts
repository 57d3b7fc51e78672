// An order's money, shared by the console and the POS.

export const en = {
  amount: 'Amount',
  returned: 'Returned items',
  discounts: 'Discounts',
  goodwill: 'Goodwill refunds',
  cards: 'Gift cards and points',
  total: 'Total',
  due: 'Amount due',
  paid: 'Paid',
  refunded: 'Refunded',
  reversed: 'Reversed',
}

export const de: typeof en = {
  amount: 'Betrag',
  returned: 'Retournierte Artikel',
  discounts: 'Rabatte',
  goodwill: 'Kulanzerstattungen',
  cards: 'Geschenkkarten und Punkte',
  total: 'Gesamt',
  due: 'Zu zahlen',
  paid: 'Bezahlt',
  refunded: 'Erstattet',
  reversed: 'Zurückgenommen',
}
