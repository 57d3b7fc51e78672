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
  'Tier "{}": {}':
    'Stufe „{1}“: {2}',
  'Orders in {} will be declined, because budgets count only {}: limit the number of uses instead.':
    'Bestellungen in {1} werden abgelehnt, weil Budgets nur {2} zählen: Begrenzen Sie stattdessen die Einlösungen.',
  'Orders in {} will be declined, because a validation rule has no amount in that currency.':
    'Bestellungen in {1} werden abgelehnt, weil eine Regel keinen Betrag in dieser Währung hat.',
  'A budget is smaller than one discount, so no order can get the full discount.':
    'Ein Budget ist kleiner als ein einzelner Rabatt, daher erhält keine Bestellung den vollen Rabatt.',
  'The limit on order amounts is below the minimum order, so the offer can never apply.':
    'Das Limit für Bestellwerte liegt unter dem Mindestbestellwert, daher kann das Angebot nie gelten.',
  'The fixed price is not below the maximum order amount, so the offer saves nothing.':
    'Der Festpreis liegt nicht unter dem Höchstbestellwert, daher ergibt das Angebot keinen Rabatt.',
  'The offer requires a higher amount or quantity than a validation rule allows.':
    'Das Angebot verlangt einen höheren Betrag oder mehr Artikel, als eine Regel erlaubt.',
  'A validation rule excludes the products that the offer needs, so it can never apply.':
    'Eine Regel schließt die Produkte aus, die das Angebot voraussetzt, daher kann es nie gelten.',
  'A validation rule selects products, which cards do not support, so every payment will be declined.':
    'Eine Regel wählt Produkte aus. Karten unterstützen das nicht, daher wird jede Zahlung abgelehnt.',
  'The dates, schedules and validation rules have no future time in common, so the offer can never apply.':
    'Laufzeit, Zeitpläne und Regeln haben keinen künftigen Zeitpunkt gemeinsam, daher kann das Angebot nie gelten.',
  'The subscription lasts {} months, but a usage limit of {} will decline monthly renewals: allow one use per payment.':
    'Das Abo läuft {1} Monate, aber wegen eines Limits von {2} werden monatliche Verlängerungen abgelehnt: Erlauben Sie eine Einlösung je Zahlung.',
  'The sign-up deadline ends the offer for all customers, because it has no duration in months.':
    'Der Anmeldeschluss beendet das Angebot für alle Kunden, weil es keine Laufzeit in Monaten hat.',
  'The end date also stops the renewals of existing subscribers: to stop only sign-ups, set a sign-up deadline instead.':
    'Das Enddatum beendet auch die Verlängerungen bestehender Abos: Legen Sie stattdessen einen Anmeldeschluss fest, um nur Anmeldungen zu beenden.',
  'The sign-up deadline passed at {}':
    'Anmeldeschluss war {1}',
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
