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
}
