// Server messages by key; see internal/i18n/messages/keyed.go.

export type Messages = Record<string, string | ((...params: string[]) => string)>

export const en: Messages = {
  card_has_debt: (debt: string) =>
    `The card has a debt of ${debt}. To write it off, add that amount to its balance first`,
  campaign_sells_cards: (product: string) =>
    `The product ${product} sells this campaign’s gift cards. End the campaign instead, or delete it with force`,
  deletion_forfeits_balance: (amount: string) =>
    `Gift card balances of ${amount} would be lost. Disable the cards instead, or delete them with force`,
  disk_too_full_to_index:
    'The disk is almost full, so this node cannot index the order: free disk space, or try another node',
  import_creates_set_in_use: (name: string, campaign: string) =>
    `The import would create ${name}, which the active campaign ${campaign} refers to. Create it separately, with approval`,
  key_cannot_change_team: 'A restricted management key can’t invite team members or change their roles',
  management_key_project: (project: string) => `Management keys must belong to the project ${project}`,
  set_needs_approval: (name: string, campaign: string) =>
    `Approval is required to change ${name}, because the active campaign ${campaign} uses it`,
  cart_deadline: 'The cart was not priced before the deadline; try again',
  plan_exceeds_memory: (needed: string, free: string) =>
    `The plan needs about ${needed} MiB of memory, and ${free} MiB are free. Split it, give the server more memory, or lower --memory-budget`,
  unexpected_total: (total: string, expected: string) =>
    `The total is now ${total}, not ${expected}. Nothing was redeemed`,
  limit_projects: (max: string) =>
    `A server can have at most ${max} projects. Reuse a project, or start another server`,
  limit_api_keys: (max: string) => `A server can have at most ${max} API keys. Revoke unused and expired keys`,
  limit_campaigns: (max: string) =>
    `A server can have at most ${max} campaigns that have not ended. End, archive or delete some`,
  limit_promotion_tiers: (max: string) =>
    `A project can have at most ${max} running and scheduled promotion tiers. End, pause or delete some promotions`,
  limit_validation_rules: (max: string) =>
    `A server can have at most ${max} validation rules, apart from those of ended campaigns. Delete unused rules`,
  limit_documents: (max: string) =>
    `A server can have at most ${max} tiers, collections, segments, code rules and similar documents. End or archive campaigns, or delete unused collections and segments`,
  limit_catalog_bytes: (max: string) =>
    `Campaigns, rules, collections and segments can take at most ${max} MiB. End or archive campaigns, or delete large collections and segments`,
  limit_products: (max: string, used: string) =>
    `A server can have at most ${max} products and SKUs, and this would make ${used}. Delete discontinued products, or add fewer`,
  limit_product_bytes: (max: string, used: string) =>
    `Products and SKUs can take at most ${max} MiB, and this would make ${used} MiB. Delete discontinued products, or store less metadata`,
  limit_history_bytes: (max: string) =>
    `Ended campaigns can take at most ${max} MiB. Delete old campaigns; their orders can still be returned`,
  limit_document_ids: (max: string) =>
    `The server has used all ${max} IDs for products, tiers and similar documents. Export your data, and import it into a new server`,
  limit_active_jobs: (max: string) =>
    `A server can have at most ${max} unfinished jobs. Wait for some to finish, or cancel them`,
  limit_catalog_idempotency_keys: (max: string) =>
    `Changes to campaigns, products and settings can use at most ${max} idempotency keys a day. Wait, omit the key, or use an import`,
}

export const de: Messages = {
  card_has_debt: (debt: string) =>
    `Die Karte hat einen Fehlbetrag von ${debt}. Um ihn zu erlassen, buchen Sie zuerst diesen Betrag auf`,
  campaign_sells_cards: (product: string) =>
    `Das Produkt ${product} verkauft die Geschenkkarten dieser Kampagne. Beenden Sie die Kampagne, oder löschen Sie sie mit force`,
  deletion_forfeits_balance: (amount: string) =>
    `Guthaben von ${amount} ginge verloren. Deaktivieren Sie die Karten, oder löschen Sie sie mit force`,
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
  plan_exceeds_memory: (needed: string, free: string) =>
    `Der Plan braucht etwa ${needed} MiB Arbeitsspeicher, frei sind ${free} MiB. Teilen Sie ihn auf, geben Sie dem Server mehr Speicher oder verringern Sie --memory-budget`,
  unexpected_total: (total: string, expected: string) =>
    `Die Summe beträgt jetzt ${total} statt ${expected}. Es wurde nichts eingelöst`,
  limit_projects: (max: string) =>
    `Ein Server hat höchstens ${max} Projekte. Verwenden Sie ein bestehendes Projekt oder starten Sie einen weiteren Server`,
  limit_api_keys: (max: string) =>
    `Ein Server hat höchstens ${max} API-Schlüssel. Widerrufen Sie ungenutzte und abgelaufene Schlüssel`,
  limit_campaigns: (max: string) =>
    `Ein Server hat höchstens ${max} nicht beendete Kampagnen. Beenden, archivieren oder löschen Sie einige`,
  limit_promotion_tiers: (max: string) =>
    `Ein Projekt hat höchstens ${max} laufende und geplante Aktionsstufen. Beenden, pausieren oder löschen Sie einige Aktionen`,
  limit_validation_rules: (max: string) =>
    `Ein Server hat höchstens ${max} Regeln, ohne die beendeter Kampagnen. Löschen Sie ungenutzte Regeln`,
  limit_documents: (max: string) =>
    `Ein Server hat höchstens ${max} Stufen, Sammlungen, Segmente, Code-Regeln und ähnliche Dokumente. Beenden oder archivieren Sie Kampagnen oder löschen Sie ungenutzte Sammlungen und Segmente`,
  limit_catalog_bytes: (max: string) =>
    `Kampagnen, Regeln, Sammlungen und Segmente dürfen höchstens ${max} MiB belegen. Beenden oder archivieren Sie Kampagnen oder löschen Sie große Sammlungen und Segmente`,
  limit_products: (max: string, used: string) =>
    `Ein Server hat höchstens ${max} Produkte und SKUs; damit wären es ${used}. Löschen Sie ausgelistete Produkte oder fügen Sie weniger hinzu`,
  limit_product_bytes: (max: string, used: string) =>
    `Produkte und SKUs dürfen höchstens ${max} MiB belegen; damit wären es ${used} MiB. Löschen Sie ausgelistete Produkte oder speichern Sie weniger Metadaten`,
  limit_history_bytes: (max: string) =>
    `Beendete Kampagnen dürfen höchstens ${max} MiB belegen. Löschen Sie alte Kampagnen; Retouren ihrer Bestellungen bleiben möglich`,
  limit_document_ids: (max: string) =>
    `Der Server hat alle ${max} IDs für Produkte, Stufen und ähnliche Dokumente vergeben. Exportieren Sie Ihre Daten und importieren Sie sie in einen neuen Server`,
  limit_active_jobs: (max: string) =>
    `Ein Server hat höchstens ${max} offene Aufträge. Warten Sie, bis einige fertig sind, oder brechen Sie sie ab`,
  limit_catalog_idempotency_keys: (max: string) =>
    `Änderungen an Kampagnen, Produkten und Einstellungen dürfen höchstens ${max} Idempotenzschlüssel pro Tag verwenden. Warten Sie, lassen Sie den Schlüssel weg oder nutzen Sie einen Import`,
}
