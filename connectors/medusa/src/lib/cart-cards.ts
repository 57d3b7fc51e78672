// Medusa allows one payment per cart, so a gift card is a credit line: it reduces the balance due but not the tax. Carts only
// reserve; the outbox charges the card once there is an order.

import type { MedusaContainer } from '@medusajs/framework/types'
import { MathBN, Modules } from '@medusajs/framework/utils'
import type { Refusal } from '../connector'
import type { Held, HeldCard } from '../modules/scrip/tables'
import { basketOf, type Exact, minor, upTo, without } from './basket'
import type { Cart, CreditLine } from './cart'
import { describeLines } from './catalog'
import { callOptionsOf, scripOf } from './plugin'

export const cardReference = 'scrip_gift_card'

export function cardLines(lines: CreditLine[]): CreditLine[] {
  return lines.filter((line) => line.reference === cardReference)
}

export function totalBeforeCards(cart: Cart): Exact {
  return MathBN.sum(cart.total, ...cardLines(cart.credit_lines).map((line) => line.amount))
}

/**
 * Each card reserves the balance left by earlier ones. With `paying`, it never reserves more than the shopper has seen. During an
 * outage a card pays only until its reservation expires.
 */
export async function holdCards(
  container: MedusaContainer, cart: Cart, { cards, ...applied }: Held, { typed = [], paying = false }: { typed?: string[]; paying?: boolean },
): Promise<{ cards: HeldCard[]; refused: Refusal[] }> {
  if (cards.length === 0) return { cards, refused: [] }

  const { client } = scripOf(container)
  const callOptions = callOptionsOf(container, cart.locale)
  const query = await describeLines(container, { ...basketOf(without(cart, applied)), id: cart.id, paying }, cart.items)
  const held: HeldCard[] = []
  const refused: Refusal[] = []
  let rest = minor(totalBeforeCards(cart), cart.currency_code)
  for (const { code, pin, pinUntil, payment: had } of cards) {
    const due = paying ? Math.min(rest, had?.amount ?? 0) : rest
    const hold = due > 0 || typed.includes(code) ? await client.holdCard(query, { code, pin, due }, callOptions) : undefined
    const expired = had !== undefined && client.now() >= (had.reservedUntil ?? 0)
    const away = hold?.ok === false && hold.refusal.key === 'unchecked' && !typed.includes(code) && !expired
    const payment = hold?.ok ? hold.payment : away && had ? { ...had, amount: Math.min(had.amount, due) } : undefined
    if (had && !payment) await client.releaseCard(had, callOptions)
    if (hold?.ok === false && !away) refused.push(hold.refusal)
    else held.push({ code, pin, pinUntil: payment?.reservedUntil ?? pinUntil, payment })
    rest -= payment?.amount ?? 0
  }
  return { cards: held, refused }
}

/** Synchronizes the cart's credit lines with the cards. */
export async function writeCards(container: MedusaContainer, cart: Cart, cards: HeldCard[]): Promise<void> {
  let rest = totalBeforeCards(cart)
  const wanted = cards.flatMap(({ payment }) => {
    if (!payment) return []
    const amount = upTo(rest, payment.amount, cart.currency_code)
    rest = rest.minus(amount)
    return [{ reference: cardReference, reference_id: payment.id, amount: amount.toFixed() }]
  })
  const there = cardLines(cart.credit_lines)
  const exists = (line: Omit<CreditLine, 'id'>) => there.some((other) => other.reference_id === line.reference_id && MathBN.eq(other.amount, line.amount))
  if (wanted.length === there.length && wanted.every(exists)) return
  await replaceCardLines(container, cart, wanted)
}

export async function replaceCardLines(container: MedusaContainer, cart: Cart, lines: Omit<CreditLine, 'id'>[]): Promise<void> {
  // The module implements these methods, but its interface omits them.
  const carts = container.resolve<{ deleteCreditLines(ids: string[]): Promise<void>; createCreditLines(lines: object[]): Promise<unknown> }>(Modules.CART)
  const old = cardLines(cart.credit_lines).map(({ id }) => id)
  if (old.length > 0) await carts.deleteCreditLines(old)
  if (lines.length > 0) await carts.createCreditLines(lines.map(({ reference, reference_id, amount }) => ({ cart_id: cart.id, reference, reference_id, amount })))
}
