// Shopper messages that are specific to this plugin.

const messages = {
  total_changed: {
    en: 'Your total has changed. Please review it before you pay.',
    de: 'Ihr Gesamtbetrag hat sich geändert. Bitte prüfen Sie ihn, bevor Sie bezahlen.',
  },
  gift_unavailable: {
    en: 'The gift for this code is not available at the moment.',
    de: 'Das Geschenk zu diesem Code ist zurzeit nicht verfügbar.',
  },
}

export function messageFor(key: keyof typeof messages, language = ''): { key: string; message: string } {
  return { key, message: messages[key][/^de\b/i.test(language) ? 'de' : 'en'] }
}
