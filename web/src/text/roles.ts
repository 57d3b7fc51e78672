// Role descriptions, matching internal/auth/staff/role.go, and texts about lost access.
import { plural } from './plural'

export const en = {
  roleMay: {
    owner: 'Full access, including adding owners.',
    admin: 'Full access, except managing owners.',
    marketer: 'Can manage campaigns, codes, rules and products. Can’t view customers or full codes, or add card balances.',
    support: 'Can look up customers and codes, assign codes, record returns, edit and cancel orders, and give store credit and goodwill refunds up to a daily limit. Can’t edit campaigns.',
    finance: 'View-only access to campaigns, redemptions, balances, gift card liability and the audit log.',
    analyst: 'View-only access to campaigns, redemptions and gift card liability. Can’t view customers.',
    till: 'Can redeem codes and cards at the point of sale, record returns and exchanges by sale number, sell and top up gift cards up to a daily limit, and undo their own sale within two minutes.',
    auditor: 'View-only access to campaigns, redemptions, balances, the team, API keys and the audit log. Can’t view customers.',
  },
  disableSure: (person: string) => `Disable ${person}? They’ll be signed out everywhere and see a notice if they try to sign in. You can enable them again later.`,
  keysStay: plural<[names: string]>('en', { one: 'The API key they created ({2}) will keep working. Revoke or rotate it on the API keys page.', other: 'The API keys they created ({2}) will keep working. Revoke or rotate them on the API keys page.' }),
  keysMayStay: 'Any API keys they created will keep working. Review them on the API keys page.',
  signedOut: 'You were signed out because your session expired or your access changed.',
}

export const de: typeof en = {
  roleMay: {
    owner: 'Vollzugriff, einschließlich der Ernennung von Inhabern.',
    admin: 'Vollzugriff, außer auf Inhaberkonten.',
    marketer: 'Verwaltet Kampagnen, Codes, Regeln und Produkte. Sieht weder Kunden noch vollständige Codes und kann kein Guthaben vergeben.',
    support: 'Sucht Kunden und Codes, weist Codes zu, bucht Retouren, ändert und storniert Bestellungen und gewährt Kulanz bis zum Tageslimit. Kann keine Kampagnen ändern.',
    finance: 'Lesezugriff auf Kampagnen, Einlösungen, Guthaben, Verbindlichkeiten und das Änderungsprotokoll.',
    analyst: 'Lesezugriff auf Kampagnen, Einlösungen und Verbindlichkeiten. Sieht keine Kunden.',
    till: 'Löst Codes und Karten an der Kasse ein, bucht Retouren und Umtausch per Verkaufsnummer, verkauft und lädt Geschenkkarten bis zum Tageslimit und kann eigene Verkäufe innerhalb von zwei Minuten stornieren.',
    auditor: 'Lesezugriff auf Kampagnen, Einlösungen, Guthaben, Team, API-Schlüssel und das Änderungsprotokoll. Sieht keine Kunden.',
  },
  disableSure: (person) => `${person} sperren? Die Person wird sofort überall abgemeldet und sieht bei der Anmeldung einen Hinweis. Sie können die Sperre wieder aufheben.`,
  keysStay: plural('de', { one: 'Der von dieser Person erstellte API-Schlüssel ({2}) bleibt gültig. Widerrufen oder erneuern Sie ihn auf der Seite API-Schlüssel.', other: 'Die von dieser Person erstellten API-Schlüssel ({2}) bleiben gültig. Widerrufen oder erneuern Sie sie auf der Seite API-Schlüssel.' }),
  keysMayStay: 'Von dieser Person erstellte API-Schlüssel bleiben gültig. Prüfen Sie sie auf der Seite API-Schlüssel.',
  signedOut: 'Sie wurden abgemeldet, weil Ihre Sitzung abgelaufen ist oder Ihr Zugang geändert wurde.',
}
