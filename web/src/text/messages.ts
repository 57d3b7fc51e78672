// Server messages by key; see internal/messages/keyed.go.

export type Messages = Record<string, string | ((...params: string[]) => string)>

export const en: Messages = {
  card_has_debt: (debt: string) =>
    `The card has a debt of ${debt}. To write it off, add that amount to its balance first`,
  disk_too_full_to_index:
    'The disk is almost full, so this node cannot index the order: free disk space, or try another node',
  import_creates_set_in_use: (name: string, campaign: string) =>
    `The import would create ${name}, which the active campaign ${campaign} refers to. Create it separately, with approval`,
  key_cannot_change_team: 'A restricted management key can’t invite team members or change their roles',
  management_key_project: (project: string) => `Management keys must belong to the project ${project}`,
  set_needs_approval: (name: string, campaign: string) =>
    `Approval is required to change ${name}, because the active campaign ${campaign} uses it`,
  cart_deadline: 'The cart was not priced before the deadline; try again',
  once_needs_evaluation: 'One item discount per unit needs evaluation 3: set it in the project first',
  promotions_need_one_log:
    'Automatic promotions need a data directory with one log: take a backup, and restore it into a new directory',
  promotions_on_older_order:
    'Automatic promotions are not available for an order with a discount of an older release or evaluation: name the promotions instead',
  unexpected_total: (total: string, expected: string) =>
    `The total is now ${total}, not ${expected}. Nothing was redeemed`,
}

export const de: Messages = {
  card_has_debt: (debt: string) =>
    `Die Karte hat einen Fehlbetrag von ${debt}. Um ihn zu erlassen, buchen Sie zuerst diesen Betrag auf`,
  disk_too_full_to_index:
    'Die Festplatte ist fast voll, daher kann dieser Knoten die Bestellung nicht indizieren: Geben Sie Speicherplatz frei oder nutzen Sie einen anderen Knoten',
  import_creates_set_in_use: (name: string, campaign: string) =>
    `Der Import würde ${name} anlegen, worauf die aktive Kampagne ${campaign} verweist. Legen Sie den Eintrag einzeln mit Freigabe an`,
  key_cannot_change_team:
    'Ein eingeschränkter Verwaltungsschlüssel kann weder Teammitglieder einladen noch Rollen ändern',
  management_key_project: (project: string) => `Verwaltungsschlüssel müssen zum Projekt ${project} gehören`,
  set_needs_approval: (name: string, campaign: string) =>
    `Änderungen an ${name} brauchen eine Freigabe, weil die aktive Kampagne ${campaign} davon abhängt`,
  cart_deadline: 'Der Warenkorb wurde nicht rechtzeitig berechnet. Versuchen Sie es erneut',
  once_needs_evaluation:
    'Ein Artikelrabatt pro Stück setzt Berechnung 3 voraus. Stellen Sie diese zuerst im Projekt ein',
  promotions_need_one_log:
    'Automatische Aktionen setzen ein Datenverzeichnis mit einem Log voraus. Stellen Sie eine Sicherung in einem neuen Verzeichnis wieder her',
  promotions_on_older_order:
    'Für eine Bestellung mit einem Rabatt aus einer älteren Version oder Berechnung gibt es keine automatischen Aktionen. Geben Sie die Aktionen einzeln an',
  unexpected_total: (total: string, expected: string) =>
    `Die Summe beträgt jetzt ${total} statt ${expected}. Es wurde nichts eingelöst`,
}
