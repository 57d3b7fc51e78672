import type { Words } from './translation'

// Spreadsheets and scripts find the columns and rows of a CSV export by label, so exports keep the
// released wording. If you reword a text that an export uses, add its previous wording here.

export const en: Words = {
  when: 'When',
  br: {
    day: 'Day',
    redemptions: 'Codes and cards taken',
    paid: 'Paid by gift cards',
    howMany: '{1}, number',
    sold: 'Cards sold',
    undone: 'Undone',
    discountsBack: 'Discounts undone',
    paidBack: 'Back on cards',
    soldBack: 'Sold cards taken back',
    covers: 'Covers',
    wholeDay: 'The whole day',
    untilNow: 'Only until {1}',
  },
  closing: {
    togetherOf: 'On the cards of the campaign {1}',
    together: 'On all cards',
    moreGoodwill: '{1} more is under “Other new cards”: cards that were made as goodwill.',
    cardId: 'Id of the card',
    origin: 'Came from',
    made: 'Made',
    madeEmpty: 'Made, with nothing on it',
    lastDay: 'Last day',
    owedAt: 'Owed at',
    owed: 'Owed',
    who: 'Who',
  },
  costs: {
    given: 'Taken off',
    back: 'Came back',
    cost: 'Cost',
    others: 'Single codes and deleted campaigns',
  },
  desk: {
    movements: 'From opening to closing',
    opening: 'Opening',
    closing: 'Closing',
    until: 'To and including',
    sum: 'Sum',
    entry: 'Entry',
    origins: {
      GIVEN_AWAY: 'Given away',
      GOODWILL: 'Made as goodwill',
      BROUGHT_ALONG: 'Brought along',
    },
    moves: {
      sold: 'Sold, by orders and at tills',
      canceled: 'Sales cancelled or returned',
      goodwill: 'Goodwill',
      issued: 'Other new cards',
      refunded: 'Given back to cards',
      lost: 'Taken off lost cards',
      replaced: 'Put on their new cards',
      deleted: 'Left on deleted cards',
    },
    entries: {
      CREDITS_REMOVAL: 'Taken off',
      CREDITS_REFUND: 'Given back',
      POINTS_REMOVAL: 'Taken off',
      POINTS_REFUND: 'Given back',
      POINTS_CANCELLATION: 'Taken back',
      POINTS_EXPIRATION: 'Ended',
    },
  },
  story: {
    causes: {
      SALE_CANCELED: 'Sale cancelled',
      GOODWILL: 'Goodwill',
      LOST: 'Lost: moved to a new card',
      REPLACEMENT: 'From a lost card',
    },
  },
}

export const de: Words = {
  when: 'Wann',
  br: {
    day: 'Tag',
    redemptions: 'Codes und Karten eingelöst',
    sold: 'Karten verkauft',
    undone: 'Zurückgenommen',
    discountsBack: 'Rabatte zurück',
    paidBack: 'Zurück auf Karten',
    soldBack: 'Verkaufte Karten zurück',
    covers: 'Umfasst',
    wholeDay: 'Den ganzen Tag',
  },
  closing: {
    togetherOf: 'Auf den Karten der Kampagne {1}',
    together: 'Auf allen Karten',
    cardId: 'Kennung der Karte',
    lastDay: 'Letzter Tag',
    owedAt: 'Guthaben am',
    who: 'Wer',
  },
  costs: {
    given: 'Abgezogen',
    back: 'Kam zurück',
  },
  desk: {
    movements: 'Vom Anfangsbestand zum Endbestand',
    until: 'Bis einschließlich',
    origins: {
      BROUGHT_ALONG: 'Mitgebracht',
    },
    moves: {
      sold: 'Verkauft, in Bestellungen und an Kassen',
    },
    entries: {
      POINTS_ACCRUAL: 'Verdient',
    },
  },
  story: {
    causes: {
      LOST: 'Verloren: auf eine neue Karte gebucht',
      REPLACEMENT: 'Von einer verlorenen Karte',
    },
  },
}
