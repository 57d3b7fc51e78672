export const en = {
  uncounted: 'Total not counted',
  manyMatches: (first: string) => `Many matches. Press Enter to select ${first}, or keep typing.`,
  searchCollections: 'Search collections',
  searchSegments: 'Search segments',
  sortBy: 'Sort by',
  costOrders: {
    highest: 'Highest cost',
    lowest: 'Lowest cost',
    given: 'Most discounts',
    returned: 'Most refunded',
    name: 'Name',
  },
  allCampaignsTotal: 'Total of all campaigns',
  targets: 'Products and collections',
  collection: 'Collection',
  roles: { discounted: 'Discounted', required: 'Required', excluded: 'Excluded' },
  moreOffers: 'More campaigns may apply',
  storeBudgets: (checked: string, all: string) =>
    `Store limits are checked here for the ${checked} busiest of ${all} campaigns.`,
}

export const de: typeof en = {
  uncounted: 'Gesamtzahl nicht ermittelt',
  manyMatches: (first) => `Viele Treffer. Wählen Sie ${first} mit Enter oder tippen Sie weiter.`,
  searchCollections: 'Kollektionen suchen',
  searchSegments: 'Segmente suchen',
  sortBy: 'Sortieren nach',
  costOrders: {
    highest: 'Höchste Kosten',
    lowest: 'Niedrigste Kosten',
    given: 'Höchste Rabatte',
    returned: 'Höchste Erstattungen',
    name: 'Name',
  },
  allCampaignsTotal: 'Summe aller Kampagnen',
  targets: 'Produkte und Kollektionen',
  collection: 'Kollektion',
  roles: { discounted: 'Rabattiert', required: 'Erforderlich', excluded: 'Ausgeschlossen' },
  moreOffers: 'Weitere Kampagnen kommen infrage',
  storeBudgets: (checked, all) =>
    `Filiallimits werden hier für die ${checked} meistgenutzten von ${all} Kampagnen geprüft.`,
}
