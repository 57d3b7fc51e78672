// Codes and gift cards are revalidated before the payment starts and before the order is created.

import { isDeepStrictEqual } from 'node:util'
import { updateCartPromotionsWorkflow } from '@medusajs/medusa/core-flows'
import type { MedusaContainer } from '@medusajs/framework/types'
import type { Discount, Refusal } from '../connector'
import { discountsIn, minor, offersOf, without, withPromotions } from './basket'
import { offerFor, readCart } from './cart'
import { cardLines, holdCards } from './cart-cards'
import { isPaid, isPaidAtProvider, type Session } from './payment-status'
import { callOptionsOf, find, refuse, scripOf } from './plugin'
import { messageFor } from './messages'
import type { Extension, Step } from './steps'

interface Completing {
  completed_at: string | null
  payment_collection?: { payment_sessions?: Session[] }
}

/** A cart whose total is no longer valid. */
interface Outdated {
  id: string
  language?: string
  refused: Refusal[]
}

export const checkout: Extension[] = [
  { workflows: ['create-payment-sessions'], step: 'get-payment-collection', before: beforePaying },
  { workflows: ['complete-cart'], step: 'validate-cart-payments', before: beforeCompleting },
]

async function beforePaying({ container, input }: Step<{ payment_collection_id: string }>): Promise<void> {
  const [collection] = await find<{ cart?: { id: string; completed_at: string | null } }>(
    container, 'payment_collection', ['cart.id', 'cart.completed_at'], { id: input.payment_collection_id })
  if (!collection?.cart || collection.cart.completed_at) return
  const outdated = await revalidate(container, collection.cart.id, same)
  if (outdated) await repriceAndReject(container, outdated)
}

async function beforeCompleting({ container, input, output, nested }: Step<{ id: string }>): Promise<void> {
  const cart = output<{ data?: Completing }>('cart-query').data
  if (!cart || cart.completed_at) return
  // A paid cart always becomes an order. Repricing would delete its payment session without a refund.
  const sessions = cart.payment_collection?.payment_sessions ?? []
  if (sessions.some(isPaid)) return
  const outdated = await revalidate(container, input.id, atLeast)
  if (outdated && !await isPaidAtProvider(container, sessions)) await repriceAndReject(container, outdated, nested)
}

async function revalidate(container: MedusaContainer, id: string, fits: (offered: Discount, given: Discount) => boolean): Promise<Outdated | undefined> {
  const { tables, settings: { automaticPromotions } } = scripOf(container)
  const held = await tables.held(id)
  if (!held) return undefined
  if (!automaticPromotions && offersOf(held).length + held.cards.length === 0) return undefined
  const cart = await readCart(container, id)
  const { quote, discounts } = await offerFor(container, without(cart, held), held, { paying: true, automaticPromotions })
  const { cards, refused } = await holdCards(container, cart, held, { paying: true })

  const reserved = cards.flatMap(({ payment }) => (payment ? [[payment.id, payment.amount]] : []))
  const credited = cardLines(cart.credit_lines).map((line) => [line.reference_id, minor(line.amount, cart.currency_code)])
  const sameCards = isDeepStrictEqual(Object.fromEntries(reserved), Object.fromEntries(credited))
  const holds = (given: Discount) => discounts.some((offered) => offered.code === given.code && fits(offered, given))
  // A promotion that is new to the cart is compared with a discount of zero.
  if (!sameCards || !discountsIn(cart, withPromotions(held, discounts)).every(holds)) {
    // Repricing needs the new quote, or the cart's own reservation would count against its promotions.
    // The catalog values stay with the cart's adjustments, which may already be paid.
    const basis = { ...quote.basis, catalog: held.quote?.basis.catalog }
    if (automaticPromotions) await tables.replaceHeld(id, held, { ...held, quote: { ...quote, basis } })

    return { id, language: callOptionsOf(container, cart.locale).language, refused: [...quote.refused, ...refused] }
  }
  // The renewed expiry times decide what stays valid during an outage.
  await tables.replaceHeld(id, held, { ...held, quote, cards })
  return undefined
}

async function repriceAndReject(container: MedusaContainer, { id, language, refused }: Outdated, nested?: object): Promise<never> {
  await updateCartPromotionsWorkflow(container).run({ input: { cart_id: id, force_refresh_payment_collection: true }, context: nested })
  const changed = messageFor('total_changed', language)
  throw refuse({ ...changed, message: [...refused, changed].map(({ message }) => message).join(' ') })
}

function same(offered: Discount, given: Discount): boolean {
  return offered.shipping === given.shipping && isDeepStrictEqual(offered.lines, given.lines)
}

/** The customer accepted the total. A larger discount after an outage does not justify discarding the payment. */
function atLeast(offered: Discount, given: Discount): boolean {
  return offered.amount >= given.amount
}
