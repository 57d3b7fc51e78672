// Each change of a cart runs Medusa's workflow update-cart-promotions. The plugin visits it three times:
// it takes its codes out of the input, adds their adjustments to Medusa's own, and then sees to cards and gifts.

import type { MedusaContainer } from '@medusajs/framework/types'
import { ContainerRegistrationKeys, Modules, PromotionActions } from '@medusajs/framework/utils'
import { type Gift, type Refusal, sameCode } from '../connector'
import type { Held, HeldCard } from '../modules/scrip/tables'
import { asPrepared, minor, prepare, type Prepared } from './basket'
import { type CreditLine, type Notice, noticesOf, offerFor, readCart, tell } from './cart'
import { cardLines, holdCards, replaceCardLines, totalBeforeCards, writeCards } from './cart-cards'
import { addGifts } from './cart-gifts'
import { askingOf, find, refuse, scripOf } from './plugin'
import { sentence } from './sentences'
import { cardLabel, isStandIn, type Promotion, promotions, sortCodes, standIns } from './stand-ins'
import type { Extension, Step } from './steps'

interface Input {
  cart_id?: string
  cart?: { id: string }
  promo_codes?: string[]
  action?: string
}

interface Visit {
  before: Held
  held: Held
  /** New in this request. If one of them is refused, the request fails and changes nothing. */
  typed: string[]
  notices: Notice[]
  missing: Gift[]
}

interface Undo {
  held: Held
  lines: CreditLine[]
  /** What may stand in for the codes that were typed. */
  typed: string[]
}

// By the cart's id. Medusa's lock lets one workflow at a time change a cart.
const visits = new Map<string, Visit>()

// A storefront has one field. The PIN of a gift card is typed behind its code.
const withPin = /^(\S+)\s+(\d{4,})$/

const workflow = 'update-cart-promotions'

export const cartCodes: Extension<Input>[] = [
  { workflows: [workflow], step: 'validate-cart', after: takeCodes },
  { workflows: [workflow], step: 'get-setPromotionContext-result', after: remember, undo: restore },
  { workflows: ['refresh-cart-promotion-adjustments', workflow], step: 'prepare-adjustments-from-promotion-actions', after: addAdjustments },
  { workflows: [workflow], step: 'refresh-payment-collection-for-cart-as-step', before: finish },
]

async function takeCodes({ container, input }: Step<Input>): Promise<void> {
  const id = cartIdOf(input)
  visits.delete(id)
  const before = await scripOf(container).tables.held(id) ?? { codes: [], cards: [] }
  const { own, foreign } = await sortCodes(container, input.promo_codes ?? [], [...before.codes, ...before.cards.map(({ code }) => cardLabel(code))])
  input.promo_codes &&= own
  if (foreign.length + before.codes.length + before.cards.length === 0) return
  // The shop may have got a promotion of that name since.
  const codes = before.codes.filter((code) => !own.some((other) => sameCode(code, other)))
  const { held, typed } = wanted({ ...before, codes }, foreign, input.action)
  // A promotion that ended while it was in the cart comes here with the next change, which must not fail for it.
  const listed = typed.length > 0 ? await ownInCart(container, id) : []
  visits.set(id, { before, held, typed: typed.filter((code) => !listed.some((other) => sameCode(code, other))), notices: [], missing: [] })
}

async function ownInCart(container: MedusaContainer, id: string): Promise<string[]> {
  const [cart] = await find<{ promotions?: (Promotion | null)[] }>(container, 'cart', ['promotions.code', 'promotions.metadata'], { id })
  return (cart?.promotions ?? []).flatMap((promotion) => (promotion && !isStandIn(promotion) ? [promotion.code] : []))
}

function wanted(before: Held, named: string[], action: string = PromotionActions.ADD): Pick<Visit, 'held' | 'typed'> {
  const meansCard = (text: string, card: HeldCard) => text === cardLabel(card.code) || sameCode(withPin.exec(text)?.[1] ?? text, card.code)
  const stays = (isNamed: boolean) => action === PromotionActions.ADD || isNamed === (action === PromotionActions.REPLACE)
  const codes = before.codes.filter((code) => stays(named.some((text) => sameCode(text, code))))
  const cards = before.cards.filter((card) => stays(named.some((text) => meansCard(text, card))))
  const typed: string[] = []
  for (const text of action === PromotionActions.REMOVE ? [] : named) {
    const [, code = text, pin] = withPin.exec(text) ?? []
    const known = cards.find((card) => meansCard(text, card))
    if (known && pin && !known.pin) {
      // The stored PIN was deleted when the reservation expired.
      cards[cards.indexOf(known)] = { ...known, pin }
      typed.push(known.code)
    }
    if (known || codes.some((other) => sameCode(text, other))) continue
    if (pin) cards.push({ code, pin })
    else codes.push(code)
    typed.push(code)
  }
  return { held: { ...before, codes, cards }, typed }
}

async function remember({ container, input }: Step<Input>): Promise<Undo | undefined> {
  const visit = visits.get(cartIdOf(input))
  if (!visit) return undefined
  const lines = visit.before.cards.length > 0 ? cardLines((await readCart(container, cartIdOf(input))).credit_lines) : []
  const had = visit.before.cards.map(({ code }) => cardLabel(code))
  return { held: visit.before, lines, typed: visit.typed.flatMap((code) => [code, cardLabel(code)]).filter((shown) => !had.includes(shown)) }
}

/** Medusa takes back the adjustments. Version 2.21 leaves new promotions in the cart, where they would count as typed again. */
async function restore(step: Step<Input>, { held, lines, typed }: Undo): Promise<void> {
  const { container } = step
  const id = cartIdOf(step.input)
  await unlist(step, id, typed)
  // A visit that has not come to its end has written nothing else.
  if (visits.delete(id)) return
  await scripOf(container).tables.hold(id, held)
  await replaceCardLines(container, await readCart(container, id), lines)
}

async function addAdjustments({ container, input, output }: Step<Input>): Promise<void> {
  const visit = visits.get(cartIdOf(input))
  if (!visit) return
  const prepared = output<Prepared>()
  const cart = asPrepared(await readCart(container, cartIdOf(input)), prepared)
  const { quote, discounts, missing, stale } = await offerFor(container, cart, visit.held)
  const isCard = ({ key }: Refusal) => key === 'gift_card' || key === 'pin_required'
  note(visit, quote.refused.filter((refusal) => !isCard(refusal)))
  const cards = [...visit.held.cards, ...quote.refused.filter(isCard).map(({ code }) => ({ code }))]
  visit.held = { ...visit.held, codes: discounts.map(({ code }) => code), cards, quote }
  visit.missing = missing

  if (stale.length > 0) await container.resolve(Modules.CART).softDeleteLineItems(stale.map(({ id }) => id))
  prepared.lineItemAdjustmentsToCreate = prepared.lineItemAdjustmentsToCreate.filter((a) => !stale.some(({ id }) => id === a.item_id))
  // Also codes that take nothing off yet, such as free shipping before there is any.
  const shown = [...visit.held.codes, ...cards.map(({ code }) => cardLabel(code))]
  prepare(prepared, cart, discounts, await standIns(container, shown))
  prepared.computedPromotionCodes.push(...shown)
}

async function finish(step: Step<Input>): Promise<void> {
  const { container } = step
  const id = cartIdOf(step.input)
  const visit = visits.get(id)
  if (!visit) return
  const { client, tables } = scripOf(container)
  const cart = await readCart(container, id)
  const asking = askingOf(container, cart.locale)
  for (const { code, payment } of visit.before.cards) {
    if (payment && !visit.held.cards.some((card) => card.code === code)) await client.releaseCard(payment, asking)
  }
  const { cards, refused } = await holdCards(container, cart, visit.held, { typed: visit.typed })
  note(visit, refused, cardLabel)
  visits.delete(id)
  await tables.hold(id, { ...visit.held, cards, total: minor(totalBeforeCards(cart), cart.currency_code) })
  await writeCards(container, cart, cards)
  await unlist(step, id, refused.map(({ code }) => cardLabel(code)).filter((label) => !cards.some(({ code }) => cardLabel(code) === label)))

  const unavailable = await addGifts(step, id, visit.missing)
  visit.notices.push(...unavailable.map(({ code }) => ({ code, ...sentence('gift_unavailable', asking.language) })))
  // A notice stays until she types a code: a storefront may change the cart several times before it shows it.
  if (visit.notices.length + visit.typed.length > 0) await tell(container, cart, [...visit.typed.length > 0 ? [] : noticesOf(cart), ...visit.notices])
}

function note(visit: Visit, refused: Refusal[], shown = (code: string) => code): void {
  const typed = refused.find(({ code }) => visit.typed.includes(code))
  if (typed) throw refuse(typed)
  visit.notices.push(...refused.map((refusal) => ({ ...refusal, code: shown(refusal.code) })))
}

async function unlist({ container }: Step<Input>, cartId: string, shown: string[]): Promise<void> {
  for (const { id } of await promotions(container, shown)) {
    await container.resolve(ContainerRegistrationKeys.LINK).dismiss({ [Modules.CART]: { cart_id: cartId }, [Modules.PROMOTION]: { promotion_id: id } })
  }
}

function cartIdOf(input: Input): string {
  return input.cart_id ?? input.cart?.id ?? ''
}
