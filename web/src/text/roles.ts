// What the roles of a team may do, as staff/role.go has it, and what a colleague is told who is shut out.
import { plural } from './plural'

export const en = {
  roleMay: {
    owner: 'May do everything, and make other owners.',
    admin: 'May do everything, but change an owner.',
    marketer: 'Makes campaigns, codes, rules and products. Sees no customers and no whole codes, and gives away no money on cards.',
    support: 'Finds customers and their codes, hands out codes, rolls back, and gives goodwill up to a daily limit. Changes no campaigns.',
    finance: 'Reads campaigns, redemptions, balances, what gift cards owe, and who has changed what. Changes nothing.',
    analyst: 'Reads campaigns, redemptions and what gift cards owe. Sees no customers, and changes nothing.',
    till: 'Redeems codes and cards at the till, and takes back a mistake of the last two minutes.',
    auditor: 'Reads campaigns, redemptions, balances, the team, keys, and who has changed what. Sees no customers, and changes nothing.',
  },
  disableSure: (who: string) => `Disable ${who}? This signs them out everywhere at once, and they read why when they try to sign in. You can enable them again.`,
  keysStay: plural<[names: string]>('en', { one: 'The key {2}, which they have made, goes on working. Revoke it on the page Keys, or give it a new secret if a program of yours needs it.', other: 'The keys {2}, which they have made, go on working. Revoke them on the page Keys, or give a new secret to those that your programs need.' }),
  keysMayStay: 'Keys that they have made go on working: see the page Keys.',
  signedOut: 'You were signed out: your time was over, or somebody has changed your access.',
}

export const de: typeof en = {
  roleMay: {
    owner: 'Darf alles und kann andere zu Inhabern machen.',
    admin: 'Darf alles, außer einen Inhaber ändern.',
    marketer: 'Legt Kampagnen, Codes, Regeln und Produkte an. Sieht keine Kunden und keine ganzen Codes und verschenkt kein Geld auf Karten.',
    support: 'Findet Kunden und ihre Codes, gibt Codes aus, nimmt zurück und gibt Kulanz bis zu einer Grenze am Tag. Ändert keine Kampagnen.',
    finance: 'Liest Kampagnen, Einlösungen, Guthaben, was Geschenkkarten schulden und wer was geändert hat. Ändert nichts.',
    analyst: 'Liest Kampagnen, Einlösungen und was Geschenkkarten schulden. Sieht keine Kunden und ändert nichts.',
    till: 'Löst an der Kasse Codes und Karten ein und nimmt ein Versehen der letzten zwei Minuten zurück.',
    auditor: 'Liest Kampagnen, Einlösungen, Guthaben, Team, Schlüssel und wer was geändert hat. Sieht keine Kunden und ändert nichts.',
  },
  disableSure: (who) => `${who} sperren? Das meldet die Person sofort überall ab, und beim nächsten Versuch, sich anzumelden, liest sie, warum. Sie können die Sperre wieder aufheben.`,
  keysStay: plural('de', { one: 'Der Schlüssel {2}, den die Person angelegt hat, gilt weiter. Widerrufen Sie ihn auf der Seite Schlüssel, oder geben Sie ihm ein neues Geheimnis, wenn ein Programm ihn braucht.', other: 'Die Schlüssel {2}, die die Person angelegt hat, gelten weiter. Widerrufen Sie sie auf der Seite Schlüssel, oder geben Sie denen ein neues Geheimnis, die Ihre Programme brauchen.' }),
  keysMayStay: 'Schlüssel, die die Person angelegt hat, gelten weiter: Sehen Sie auf der Seite Schlüssel nach.',
  signedOut: 'Sie wurden abgemeldet: Ihre Zeit war um, oder jemand hat Ihren Zugang geändert.',
}
