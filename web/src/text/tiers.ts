export const en = {
  title: 'Discounts',
  onePerCart: 'A cart gets at most one tier of a promotion',
  edit: 'Edit discount',
  add: 'Add tier',
  ownTerms: 'The following applies to this tier, in addition to the promotion’s conditions and dates.',
  oneRule: 'A tier can have one rule. To combine conditions, create a rule under Rules.',
  custom: 'This discount has other terms that were set through the API. They won’t change when you save.',
  confirmDelete: (name: string) => `Delete the tier “${name}”? Past orders keep their prices. This can’t be undone.`,
  confirmEnable: (name: string) => `Enable “${name}”? It will apply to eligible carts while its promotion runs.`,
  addedProducts: 'Added products',
  removedProducts: 'Removed products',
}

export const de: typeof en = {
  title: 'Rabatte',
  onePerCart: 'Ein Warenkorb erhält höchstens eine Stufe einer Aktion',
  edit: 'Rabatt bearbeiten',
  add: 'Stufe hinzufügen',
  ownTerms: 'Folgendes gilt für diese Stufe, zusätzlich zu den Bedingungen und der Laufzeit der Aktion.',
  oneRule: 'Eine Stufe kann eine Regel haben. Um Bedingungen zu kombinieren, erstellen Sie eine Regel unter „Regeln“.',
  custom:
    'Dieser Rabatt hat weitere Konditionen, die über die API festgelegt wurden. Sie bleiben beim Speichern erhalten.',
  confirmDelete: (name) =>
    `Stufe „${name}“ löschen? Frühere Bestellungen behalten ihre Preise. Dies lässt sich nicht rückgängig machen.`,
  confirmEnable: (name) => `„${name}“ aktivieren? Der Rabatt gilt für passende Warenkörbe, solange die Aktion läuft.`,
  addedProducts: 'Hinzugefügte Produkte',
  removedProducts: 'Entfernte Produkte',
}
