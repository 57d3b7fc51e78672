// Before she pays, and before the order is made, Scrip is asked once more. If the cart is no longer true, she is told, and decides.

import { isDeepStrictEqual } from 'node:util'
import { updateCartPromotionsWorkflow } from '@medusajs/medusa/core-flows'
import type { MedusaContainer } from '@medusajs/framework/types'
import { PaymentSessionStatus } from '@medusajs/framework/utils'
import type { Discount } from '../connector'
import { discountsIn, minor, without } from './basket'
import { offerFor, readCart } from './cart'
import { cardLines, holdCards } from './cart-cards'
import { askingOf, find, refuse, scripOf } from './plugin'
import { sentence } from './sentences'
import type { Extension, Step } from './steps'

interface Completing {
  completed_at: string | null
  payment_collection?: { payment_sessions?: { status: string }[] }
}

const taken: string[] = [PaymentSessionStatus.AUTHORIZED, PaymentSessionStatus.CAPTURED]

export const checkout: Extension[] = [
  { workflows: ['create-payment-sessions'], step: 'get-payment-collection', before: beforePaying },
  { workflows: ['complete-cart'], step: 'validate-cart-payments', before: beforeCompleting },
]

async function beforePaying({ container, input }: Step<{ payment_collection_id: string }>): Promise<void> {
  const [collection] = await find<{ cart?: { id: string; completed_at: string | null } }>(
    container, 'payment_collection', ['cart.id', 'cart.completed_at'], { id: input.payment_collection_id })
  if (collection?.cart && !collection.cart.completed_at) await confirm(container, collection.cart.id, same)
}

async function beforeCompleting({ container, input, output, nested }: Step<{ id: string }>): Promise<void> {
  const cart = output<{ data?: Completing }>('cart-query').data
  if (!cart || cart.completed_at) return
  // The provider has her money already. The sale stands, and what goes beyond a limit is the merchant's to see.
  if (cart.payment_collection?.payment_sessions?.some(({ status }) => taken.includes(status))) return
  await confirm(container, input.id, atLeast, nested)
}

async function confirm(container: MedusaContainer, id: string, fits: (offered: Discount, given: Discount) => boolean, nested?: object): Promise<void> {
  const held = await scripOf(container).tables.held(id)
  if (!held || held.codes.length + held.cards.length === 0) return
  const cart = await readCart(container, id)
  const { quote, discounts } = await offerFor(container, without(cart, held.codes), held, true)
  const { cards, refused } = await holdCards(container, cart, held, { paying: true })

  const reserved = cards.flatMap(({ payment }) => (payment ? [[payment.id, payment.amount]] : []))
  const credited = cardLines(cart.credit_lines).map((line) => [line.reference_id, minor(line.amount, cart.currency_code)])
  const sameCards = isDeepStrictEqual(Object.fromEntries(reserved), Object.fromEntries(credited))
  const holds = (given: Discount) => discounts.some((offered) => offered.code === given.code && fits(offered, given))
  if (sameCards && discountsIn(cart, held.codes).every(holds)) return

  await updateCartPromotionsWorkflow(container).run({ input: { cart_id: id, force_refresh_payment_collection: true }, context: nested })
  const changed = sentence('total_changed', askingOf(container, cart.locale).language)
  throw refuse({ ...changed, message: [...quote.refused, ...refused, changed].map(({ message }) => message).join(' ') })
}

function same(offered: Discount, given: Discount): boolean {
  return offered.shipping === given.shipping && isDeepStrictEqual(offered.lines, given.lines)
}

/** She has agreed to the total. That Scrip is back, and would give more, is no reason to throw her payment away. */
function atLeast(offered: Discount, given: Discount): boolean {
  return offered.amount >= given.amount
}
