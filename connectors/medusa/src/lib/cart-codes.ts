// Every cart change runs Medusa's workflow update-cart-promotions. The plugin extends it at three points: to remove Scrip's codes
// from the input, to add their adjustments, and to update cards and gifts.

import type { MedusaContainer } from '@medusajs/framework/types'
import { ContainerRegistrationKeys, Modules, PromotionActions } from '@medusajs/framework/utils'
import { type Gift, type Refusal, sameCode } from '../connector'
import type { Held, HeldCard } from '../modules/scrip/tables'
import { asPrepared, minor, offersOf, prepare, type Prepared, withPromotions } from './basket'
import { type CreditLine, type Notice, noticesOf, offerFor, readCart, report } from './cart'
import { cardLines, holdCards, replaceCardLines, totalBeforeCards, writeCards } from './cart-cards'
import { addGifts } from './cart-gifts'
import { callOptionsOf, find, refuse, scripOf } from './plugin'
import { messageFor } from './messages'
import { cardLabel, isPlaceholder, type Promotion, promotions, classifyCodes, placeholders } from './placeholders'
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
  /** Codes entered in this request. If one is declined, the request fails without changes. */
  typed: string[]
  notices: Notice[]
  missing: Gift[]
}

interface Undo {
  held: Held
  lines: CreditLine[]
  /** Possible placeholder promotions of the entered codes. */
  typed: string[]
}

// By the cart's id. Medusa's lock lets one workflow at a time change a cart.
const visits = new Map<string, Visit>()

// Storefronts have a single field, so a gift card's PIN follows its code.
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
  const { own, foreign } = await classifyCodes(container, input.promo_codes ?? [], [...before.codes, ...before.cards.map(({ code }) => cardLabel(code))])
  input.promo_codes &&= own
  const usesScrip = foreign.length + offersOf(before).length + before.cards.length > 0
  if (!usesScrip && !scripOf(container).settings.automaticPromotions) return
  // The shop may have created a promotion with that code since.
  const codes = before.codes.filter((code) => !own.some((other) => sameCode(code, other)))
  const { held, typed } = wanted({ ...before, codes }, foreign, input.action)
  // A promotion that expired while in the cart reaches this point on the next change, which must not fail.
  const listed = typed.length > 0 ? await ownInCart(container, id) : []
  visits.set(id, { before, held, typed: typed.filter((code) => !listed.some((other) => sameCode(code, other))), notices: [], missing: [] })
}

async function ownInCart(container: MedusaContainer, id: string): Promise<string[]> {
  const [cart] = await find<{ promotions?: (Promotion | null)[] }>(container, 'cart', ['promotions.code', 'promotions.metadata'], { id })
  return (cart?.promotions ?? []).flatMap((promotion) => (promotion && !isPlaceholder(promotion) ? [promotion.code] : []))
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

/** Medusa reverts the adjustments. Version 2.21 leaves new promotions in the cart, where they would count as newly entered. */
async function restore(step: Step<Input>, { held, lines, typed }: Undo): Promise<void> {
  const { container } = step
  const id = cartIdOf(step.input)
  await unlist(step, id, typed)
  // An unfinished run has written nothing else.
  if (visits.delete(id)) return
  await scripOf(container).tables.hold(id, held)
  await replaceCardLines(container, await readCart(container, id), lines)
}

async function addAdjustments({ container, input, output }: Step<Input>): Promise<void> {
  const visit = visits.get(cartIdOf(input))
  if (!visit) return
  const prepared = output<Prepared>()
  const cart = asPrepared(await readCart(container, cartIdOf(input)), prepared)
  const { automaticPromotions } = scripOf(container).settings
  const { quote, discounts, missing, stale } = await offerFor(container, cart, visit.held, { automaticPromotions })
  const isCard = ({ key }: Refusal) => key === 'gift_card' || key === 'pin_required'
  note(visit, quote.refused.filter((refusal) => !isCard(refusal)))
  const cards = [...visit.held.cards, ...quote.refused.filter(isCard).map(({ code }) => ({ code }))]
  const codes = discounts.filter(({ promotion }) => !promotion).map(({ code }) => code)
  visit.held = withPromotions<Held>({ ...visit.held, codes, promotions: [], cards, quote }, discounts)
  visit.missing = missing

  if (stale.length > 0) await container.resolve(Modules.CART).softDeleteLineItems(stale.map(({ id }) => id))
  prepared.lineItemAdjustmentsToCreate = prepared.lineItemAdjustmentsToCreate.filter((a) => !stale.some(({ id }) => id === a.item_id))
  // Include codes without a discount yet, such as free shipping before a method is chosen.
  const shown = [...visit.held.codes, ...cards.map(({ code }) => cardLabel(code))]
  prepare(prepared, cart, discounts, await placeholders(container, shown))
  prepared.computedPromotionCodes.push(...shown)
}

async function finish(step: Step<Input>): Promise<void> {
  const { container } = step
  const id = cartIdOf(step.input)
  const visit = visits.get(id)
  if (!visit) return
  const { client, tables } = scripOf(container)
  const cart = await readCart(container, id)
  const callOptions = callOptionsOf(container, cart.locale)
  for (const { code, payment } of visit.before.cards) {
    if (payment && !visit.held.cards.some((card) => card.code === code)) await client.releaseCard(payment, callOptions)
  }
  const { cards, refused } = await holdCards(container, cart, visit.held, { typed: visit.typed })
  note(visit, refused, cardLabel)
  visits.delete(id)
  await tables.hold(id, { ...visit.held, cards, total: minor(totalBeforeCards(cart), cart.currency_code) })
  await writeCards(container, cart, cards)
  await unlist(step, id, refused.map(({ code }) => cardLabel(code)).filter((label) => !cards.some(({ code }) => cardLabel(code) === label)))

  // The customer did not ask for a promotion's gift, so its absence is only logged.
  const unavailable = (await addGifts(step, id, visit.missing)).filter(({ code }) => visit.held.codes.includes(code))
  visit.notices.push(...unavailable.map(({ code }) => ({ code, ...messageFor('gift_unavailable', callOptions.language) })))
  // Keep a notice until the next code is entered: a storefront may change the cart several times before showing it.
  if (visit.notices.length + visit.typed.length > 0) await report(container, cart, [...visit.typed.length > 0 ? [] : noticesOf(cart), ...visit.notices])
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
