export const en = {
  beyondLimit: 'Sold beyond the limit',
  beyond: {
    lead: 'Your shop gave this while it could not ask Scrip, and it could not be redeemed afterwards. Let it go, or ask the customer.',
    states: { OPEN: 'Open', DONE: 'Dealt with' },
    none: { OPEN: 'Nothing is open', DONE: 'Nothing was dealt with yet' },
    why: 'Why',
    amount: 'Not redeemed',
    of: (given: string) => `of ${given}`,
    notTogether: 'It does not go with the other codes',
    done: 'Mark as dealt with',
    again: 'Open again',
  },
}

export const de: typeof en = {
  beyondLimit: 'Über Limit verkauft',
  beyond: {
    lead: 'Das hat Ihr Shop gewährt, als er Scrip nicht fragen konnte, und es ließ sich danach nicht einlösen. Lassen Sie es gut sein, oder fragen Sie den Kunden.',
    states: { OPEN: 'Offen', DONE: 'Erledigt' },
    none: { OPEN: 'Nichts ist offen', DONE: 'Noch nichts ist erledigt' },
    why: 'Grund',
    amount: 'Nicht eingelöst',
    of: (given) => `von ${given}`,
    notTogether: 'Er passt nicht zu den anderen Codes',
    done: 'Als erledigt markieren',
    again: 'Wieder öffnen',
  },
}
