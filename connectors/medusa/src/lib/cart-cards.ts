// Gift cards. Medusa has one payment for a cart, so a card is a credit line: it lowers what is left to pay, and leaves the tax alone.
// A cart only reserves. The outbox charges the card when there is an order.

import type { MedusaContainer } from '@medusajs/framework/types'
import { MathBN, Modules } from '@medusajs/framework/utils'
import type { Refusal } from '../connector'
import type { HeldCard } from '../modules/scrip/tables'
import { basketOf, type Exact, minor, upTo, without } from './basket'
import type { Cart, CreditLine } from './cart'
import { askingOf, scripOf } from './plugin'

export const cardReference = 'scrip_gift_card'

export function cardLines(lines: CreditLine[]): CreditLine[] {
  return lines.filter((line) => line.reference === cardReference)
}

export function totalBeforeCards(cart: Cart): Exact {
  return MathBN.sum(cart.total, ...cardLines(cart.credit_lines).map((line) => line.amount))
}

/**
 * Each card reserves what those before it leave. One that is `paying` reserves no more than the shopper has seen.
 * During an outage a card pays only while its reservation is live.
 */
export async function holdCards(
  container: MedusaContainer, cart: Cart, { codes, cards }: { codes: string[]; cards: HeldCard[] }, { typed = [], paying = false }: { typed?: string[]; paying?: boolean },
): Promise<{ cards: HeldCard[]; refused: Refusal[] }> {
  const { client } = scripOf(container)
  const asking = askingOf(container, cart.locale)
  const question = { ...basketOf(without(cart, codes)), id: cart.id, paying }
  const held: HeldCard[] = []
  const refused: Refusal[] = []
  let rest = minor(totalBeforeCards(cart), cart.currency_code)
  for (const { code, pin, pinUntil, payment: had } of cards) {
    const due = paying ? Math.min(rest, had?.amount ?? 0) : rest
    const hold = due > 0 || typed.includes(code) ? await client.holdCard(question, { code, pin, due }, asking) : undefined
    const expired = had !== undefined && client.now() >= (had.reservedUntil ?? 0)
    const away = hold?.ok === false && hold.refusal.key === 'unchecked' && !typed.includes(code) && !expired
    const payment = hold?.ok ? hold.payment : away && had ? { ...had, amount: Math.min(had.amount, due) } : undefined
    if (had && !payment) await client.releaseCard(had, asking)
    if (hold?.ok === false && !away) refused.push(hold.refusal)
    else held.push({ code, pin, pinUntil: payment?.reservedUntil ?? pinUntil, payment })
    rest -= payment?.amount ?? 0
  }
  return { cards: held, refused }
}

/** Makes the cart's credit lines those of the cards. */
export async function writeCards(container: MedusaContainer, cart: Cart, cards: HeldCard[]): Promise<void> {
  let rest = totalBeforeCards(cart)
  const wanted = cards.flatMap(({ payment }) => {
    if (!payment) return []
    const amount = upTo(rest, payment.amount, cart.currency_code)
    rest = rest.minus(amount)
    return [{ reference: cardReference, reference_id: payment.id, amount: amount.toFixed() }]
  })
  const there = cardLines(cart.credit_lines)
  const isThere = (line: Omit<CreditLine, 'id'>) => there.some((other) => other.reference_id === line.reference_id && MathBN.eq(other.amount, line.amount))
  if (wanted.length === there.length && wanted.every(isThere)) return
  await replaceCardLines(container, cart, wanted)
}

export async function replaceCardLines(container: MedusaContainer, cart: Cart, lines: Omit<CreditLine, 'id'>[]): Promise<void> {
  // The module has these methods, and its interface does not name them.
  const carts = container.resolve<{ deleteCreditLines(ids: string[]): Promise<void>; createCreditLines(lines: object[]): Promise<unknown> }>(Modules.CART)
  const old = cardLines(cart.credit_lines).map(({ id }) => id)
  if (old.length > 0) await carts.deleteCreditLines(old)
  if (lines.length > 0) await carts.createCreditLines(lines.map(({ reference, reference_id, amount }) => ({ cart_id: cart.id, reference, reference_id, amount })))
}
