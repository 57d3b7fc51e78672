// Server messages about campaign limits.
export const limits: Record<string, string> = {
  'is a second measure; use a separate limit for each': 'ist eine zweite Messgröße; verwenden Sie für jede ein eigenes Limit',
  'is required: the identifier to count by': 'fehlt: das Merkmal, nach dem gezählt wird',
  'is only allowed with {}': 'ist nur mit {1} erlaubt',
  'must have one of redemptions, discount_amount, gift_amount, order_amount, units, customers and duration_in_months':
    'muss Einlösungen, Rabattbetrag, Guthaben, Bestellwert, Stückzahl, Kundenzahl oder Laufzeit begrenzen',
  'does not apply to codes of type {}': 'gilt nicht für Codes vom Typ {1}',
  'must be per_campaign or per_code to count customers': 'muss je Kampagne oder je Code gelten, um Kunden zu zählen',
  'must be per_customer_per_campaign or per_customer_per_code for a duration': 'muss bei einer Laufzeit je Kunde gelten',
  'is not allowed with customers or duration_in_months, which never reset': 'ist bei Kundenzahl und Laufzeit nicht erlaubt, da sie nie zurückgesetzt werden',
  'The bundle can never apply: it discounts {} units, but the unit limit is {}. Raise the limit or reduce the bundle':
    'Das Bundle kann nie gelten: Es rabattiert {1} Stück, aber das Stücklimit ist {2}. Erhöhen Sie das Limit oder verkleinern Sie das Bundle',
  'The campaign has a per-customer limit. Send customer with an id, source_id, email or phone':
    'Die Kampagne hat ein Limit je Kunde. Geben Sie den Kunden mit Kundennummer, E-Mail-Adresse oder Telefonnummer an',
  'The campaign has a limit per {}, but the request does not specify one': 'Die Kampagne hat ein Limit je {1}, aber die Angabe fehlt',
  '{} of {} customers already use this offer': '{1} von {2} Kunden nutzen dieses Angebot bereits',
  '{} of {} units used': '{1} von {2} Stück sind vergeben',
  '{} of {} units used {}': '{1} von {2} Stück sind vergeben ({3})',
  '{} of {} redemptions used {}': '{1} von {2} Nutzungen sind vergeben ({3})',
  // The scope of a limit, then its period.
  'by the whole campaign': 'gesamte Kampagne',
  'by the whole campaign {}': 'gesamte Kampagne, {1}',
  'by this customer': 'dieser Kunde',
  'by this customer {}': 'dieser Kunde, {1}',
  'by this store': 'diese Filiale',
  'by this store {}': 'diese Filiale, {1}',
  'for this {}': 'je {1}',
  'for this {} today': 'je {1}, heute',
  'for this {} this week': 'je {1}, diese Woche',
  'for this {} this month': 'je {1}, diesen Monat',
  'today': 'heute',
  'this week': 'diese Woche',
  'this month': 'diesen Monat',
}
