import { plural } from './plural'

/** The mapping table of an import. Field names that other pages also use are in questions.ts and imports.ts. */
export const en = {
  title: 'Mapping',
  help: 'Change anything that was detected incorrectly.',
  meaningOf: (name: string) => `Meaning of ${name}`,
  choose: 'Select a meaning',
  suggested: (meaning: string) => `Suggested: ${meaning}`,
  accept: plural('en', { one: 'Accept # suggestion', other: 'Accept # suggestions' }),
  review: plural('en', { one: 'Review # item', other: 'Review # items' }),
  reset: 'Discard changes',
  download: 'Download mapping',
  saved: 'The mapping is saved for future files with the same columns.',
  cannotImport: 'Change the mapping or fix the following in your file',
  preview: 'Preview',
  sampleOrder: 'Sample order',
  costs: (before: string, after: string) => `An order of ${before} costs ${after}`,
  states: { open: 'Needs review', mapped: 'Changed', saved: 'Saved', detected: 'Detected' },
  settings: {
    '@format': 'File format', '@amounts': 'Amount unit', '@dates': 'Date order', '@gives': 'Values without a type', '@limited': 'Amounts with a usage limit', '@balance': 'Blank balance',
    '@minus': 'Negative balance', '@limit': 'Missing usage limit', '@zero': 'Usage limit of 0', '@twice': 'Duplicate codes', '@total': 'Order total', '@ids': 'IDs ending in .0',
  } as Record<string, string>,
  meanings: {
    auto: 'Detect automatically', metadata: 'Metadata', ignore: 'Don’t import', percent_fraction: 'Percentage as a fraction (0.2 is 20%)', values: 'Active for selected values', pin: 'PIN',
    holder_source_id: 'Assigned customer (ID)', holder_email: 'Assigned customer (email)', holder_phone: 'Assigned customer (phone)', addressed: 'Assigned email, discounts only',
    description: 'Description', attributes: 'Attributes', image_url: 'Image URL', sku: 'SKU', cancelled_at: 'Canceled (date, or yes or no)', 'items.amount': 'Line total', amount: 'Amount before discounts', status: 'Status',
    active: 'Active', disabled: 'Disabled', used: 'Used up', keep: 'Import these rows', paid: 'Paid', fulfilled: 'Fulfilled', pending: 'Unpaid', cancelled: 'Canceled', refunded: 'Refunded',
    none: 'Custom: map all columns', lines: 'Sum of the lines', zero: 'Zero', text: 'Keep as written', integer: 'Remove .0',
  } as Record<string, string>,
  skipRows: 'Skip these rows',
}

export const de: typeof en = {
  title: 'Zuordnung',
  help: 'Ändern Sie, was falsch erkannt wurde.',
  meaningOf: (name) => `Bedeutung von ${name}`,
  choose: 'Bedeutung auswählen',
  suggested: (meaning) => `Vorschlag: ${meaning}`,
  accept: plural('de', { one: '# Vorschlag übernehmen', other: '# Vorschläge übernehmen' }),
  review: plural('de', { one: '# Eintrag prüfen', other: '# Einträge prüfen' }),
  reset: 'Änderungen verwerfen',
  download: 'Zuordnung herunterladen',
  saved: 'Die Zuordnung wird für künftige Dateien mit denselben Spalten gespeichert.',
  cannotImport: 'Ändern Sie die Zuordnung oder korrigieren Sie Folgendes in der Datei',
  preview: 'Vorschau',
  sampleOrder: 'Beispielbestellung',
  costs: (before, after) => `Eine Bestellung über ${before} kostet ${after}`,
  states: { open: 'Zu prüfen', mapped: 'Geändert', saved: 'Gespeichert', detected: 'Erkannt' },
  settings: {
    '@format': 'Dateiformat', '@amounts': 'Einheit der Beträge', '@dates': 'Datumsformat', '@gives': 'Werte ohne Art', '@limited': 'Beträge mit Einlöselimit', '@balance': 'Leeres Guthaben',
    '@minus': 'Negatives Guthaben', '@limit': 'Fehlendes Einlöselimit', '@zero': 'Einlöselimit 0', '@twice': 'Doppelte Codes', '@total': 'Bestellsumme', '@ids': 'IDs mit der Endung .0',
  },
  meanings: {
    auto: 'Automatisch erkennen', metadata: 'Metadaten', ignore: 'Nicht importieren', percent_fraction: 'Prozent als Anteil (0,2 sind 20 %)', values: 'Aktiv bei bestimmten Werten', pin: 'PIN',
    holder_source_id: 'Zugewiesener Kunde (ID)', holder_email: 'Zugewiesener Kunde (E-Mail)', holder_phone: 'Zugewiesener Kunde (Telefon)', addressed: 'Zugewiesene E-Mail, nur bei Rabatten',
    description: 'Beschreibung', attributes: 'Attribute', image_url: 'Bild-URL', sku: 'SKU', cancelled_at: 'Storniert (Datum oder ja/nein)', 'items.amount': 'Positionssumme', amount: 'Betrag vor Rabatten', status: 'Status',
    active: 'Aktiv', disabled: 'Deaktiviert', used: 'Aufgebraucht', keep: 'Diese Zeilen importieren', paid: 'Bezahlt', fulfilled: 'Ausgeführt', pending: 'Unbezahlt', cancelled: 'Storniert', refunded: 'Erstattet',
    none: 'Eigenes Format: alle Spalten zuordnen', lines: 'Summe der Positionen', zero: 'Null', text: 'Unverändert übernehmen', integer: '.0 entfernen',
  },
  skipRows: 'Diese Zeilen überspringen',
}
