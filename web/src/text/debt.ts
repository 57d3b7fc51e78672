// A card's debt, shared by the console and the portal.

export const en = {
  owed: (sum: string) => `${sum} owed, spent before a refund took it back. New credit repays this first.`,
  incurred: (sum: string) => `Already spent, and now owed: ${sum}.`,
  repaid: (sum: string) => `Repays ${sum} owed.`,
}

export const de: typeof en = {
  owed: (sum) => `${sum} offen, weil vor einer Erstattung schon ausgegeben. Neue Gutschriften gleichen das zuerst aus.`,
  incurred: (sum) => `Schon ausgegeben und jetzt offen: ${sum}.`,
  repaid: (sum) => `Gleicht offene ${sum} aus.`,
}
