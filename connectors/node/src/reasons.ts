// Fallback decline messages for shoppers. Scrip sends a more specific one with most declines.

import type { Refusal } from './shapes'
import type { Fault } from './wire'

type Language = 'en' | 'de'

const other = { en: 'This code cannot be used for this order.', de: 'Dieser Code kann für diese Bestellung nicht verwendet werden.' }
const unknown = { en: 'This code is not valid.', de: 'Dieser Code ist nicht gültig.' }
const usedUp = { en: 'This code has reached its usage limit.', de: 'Dieser Code ist aufgebraucht.' }

const messages = new Map<string, Record<Language, string>>([
  ['unchecked', { en: 'This code cannot be checked at the moment. Please try again shortly.', de: 'Dieser Code kann gerade nicht geprüft werden. Bitte versuchen Sie es gleich noch einmal.' }],
  ['gift_card', { en: 'This is a gift card. Please enter it when you pay.', de: 'Das ist eine Geschenkkarte. Bitte geben Sie sie beim Bezahlen ein.' }],
  ['no_gift_card', { en: 'This code is not a gift card.', de: 'Dieser Code ist keine Geschenkkarte.' }],
  ['duplicate', { en: 'You have already entered this code.', de: 'Sie haben diesen Code schon eingegeben.' }],
  ['not_found', unknown],
  // Do not reveal that a guessed code belongs to another customer.
  ['customer_rules_violated', unknown],
  ['voucher_disabled', unknown],
  ['voucher_expired', { en: 'This code has expired.', de: 'Dieser Code ist abgelaufen.' }],
  ['voucher_not_active', { en: 'This code is not valid yet.', de: 'Dieser Code gilt noch nicht.' }],
  ['voucher_not_active_now', { en: 'This code is not valid at this time.', de: 'Dieser Code gilt zu dieser Zeit nicht.' }],
  ['quantity_exceeded', usedUp],
  ['budget_exceeded', usedUp],
  ['gift_amount_exceeded', { en: 'The balance of this gift card is too low.', de: 'Das Guthaben dieser Geschenkkarte reicht nicht.' }],
  ['locked_by_session', { en: 'This code is currently reserved for another checkout. Please try again later.', de: 'Dieser Code ist gerade für eine andere Bestellung reserviert. Bitte versuchen Sie es später noch einmal.' }],
  ['missing_customer', { en: 'Please sign in or enter your email address to use this code.', de: 'Bitte melden Sie sich an oder geben Sie Ihre E-Mail-Adresse ein, um diesen Code zu verwenden.' }],
  ['missing_amount', { en: 'Please add an item to your cart first.', de: 'Bitte legen Sie zuerst etwas in den Warenkorb.' }],
  ['currency_mismatch', { en: 'This code is for another currency.', de: 'Dieser Code gilt für eine andere Währung.' }],
  ['no_effect', { en: 'This code gives no discount on this order.', de: 'Dieser Code ergibt für diese Bestellung keinen Rabatt.' }],
  ['pin_required', { en: 'Please enter the PIN for this card.', de: 'Bitte geben Sie die PIN dieser Karte ein.' }],
  ['wrong_pin', { en: 'The PIN is incorrect.', de: 'Die PIN ist falsch.' }],
  ['pin_attempts_exceeded', { en: 'Too many incorrect PIN attempts. Please try again later.', de: 'Die PIN wurde zu oft falsch eingegeben. Bitte versuchen Sie es später noch einmal.' }],
])

const temporaryKeys = [
  'unchecked', 'locked_by_session', 'missing_customer', 'missing_order', 'missing_amount', 'missing_order_items', 'currency_mismatch',
  'order_rules_violated', 'redemption_rules_violated', 'no_effect', 'voucher_not_active_now',
]

/** `language` is a tag such as `de-AT`, or an Accept-Language header. Languages other than German get English. */
export function reason(key: string, language?: string): string {
  return (messages.get(key) ?? other)[/^de\b/i.test(tagOf(language)) ? 'de' : 'en']
}

export function refusal(code: string, fault: Fault, language: string | undefined): Refusal {
  const key = fault.key ?? 'not_applicable'
  return { code, key, message: fault.shopper_message ?? reason(key, language), passing: temporaryKeys.includes(key) }
}

/** Returns the first language tag, sanitized for use in a header. */
export function tagOf(language: string | undefined): string {
  return /^\s*([a-z]{2,3}(?:[-_][a-z0-9]{2,8})?)(?![a-z])/i.exec(language ?? '')?.[1]?.replace('_', '-') ?? 'en'
}
