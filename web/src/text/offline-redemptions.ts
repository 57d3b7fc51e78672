export const en = {
  beyondLimit: 'Over-limit sales',
  beyond: {
    lead: 'Your shop accepted these codes offline or after a reservation expired, and they couldn’t be redeemed later. Write them off or contact the customer.',
    states: { OPEN: 'Open', DONE: 'Resolved' },
    none: { OPEN: 'Nothing to review', DONE: 'Nothing resolved yet' },
    why: 'Reason',
    amount: 'Not redeemed',
    of: (given: string) => `of ${given}`,
    notTogether: 'Can’t be combined with the other codes',
    done: 'Mark as resolved',
    again: 'Reopen',
  },
}

export const de: typeof en = {
  beyondLimit: 'Verkäufe über Limit',
  beyond: {
    lead: 'Ihr Shop hat diese Codes offline oder nach Ablauf einer Reservierung angenommen. Sie ließen sich nachträglich nicht einlösen. Schreiben Sie die Beträge ab oder kontaktieren Sie die Kunden.',
    states: { OPEN: 'Offen', DONE: 'Erledigt' },
    none: { OPEN: 'Keine offenen Fälle', DONE: 'Noch keine erledigten Fälle' },
    why: 'Grund',
    amount: 'Nicht eingelöst',
    of: (given) => `von ${given}`,
    notTogether: 'Nicht mit den anderen Codes kombinierbar',
    done: 'Als erledigt markieren',
    again: 'Wieder öffnen',
  },
}
