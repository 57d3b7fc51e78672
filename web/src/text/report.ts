export const en = {
  titles: { minute: 'Activity by minute', hour: 'Hourly activity', month: 'Monthly activity' },
  ranges: { sale: 'Campaign dates', '1h': 'Last hour', '24h': '24 hours', custom: 'Custom' },
  period: 'Period',
  total: 'Total',
  fromTime: 'From time',
  toTime: 'To time',
  apply: 'Apply',
  invalid: 'Enter a valid date and time.',
  backwards: 'The end must be after the start.',
}

export const de: typeof en = {
  titles: { minute: 'Verlauf nach Minuten', hour: 'Verlauf nach Stunden', month: 'Verlauf nach Monaten' },
  ranges: { sale: 'Laufzeit', '1h': 'Letzte Stunde', '24h': '24 Stunden', custom: 'Eigener Zeitraum' },
  period: 'Zeitraum',
  total: 'Gesamt',
  fromTime: 'Uhrzeit von',
  toTime: 'Uhrzeit bis',
  apply: 'Anwenden',
  invalid: 'Geben Sie ein gültiges Datum mit Uhrzeit ein.',
  backwards: 'Das Ende muss nach dem Beginn liegen.',
}
