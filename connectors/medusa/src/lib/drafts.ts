// Draft orders reserve their codes like carts, under their own ID.

import type { MedusaContainer } from '@medusajs/framework/types'
import { Modules } from '@medusajs/framework/utils'
import { sameCode } from '../connector'
import { asPrepared, prepare, type Prepared, type Priced, without } from './basket'
import { type Offer, offerFor } from './cart'
import { nothingHeld, readOrder, type ShopOrder } from './order'
import { refuse, scripOf } from './plugin'
import { isPlaceholder, classifyCodes, placeholders } from './placeholders'
import type { Extension, Step } from './steps'

export const drafts: Extension[] = [
  { workflows: ['add-draft-order-promotion'], step: 'promotions-query', before: acceptCodes },
  { workflows: ['compute-draft-order-adjustments'], step: 'prepare-adjustments-from-promotion-actions', after: addAdjustments },
  { workflows: ['convert-draft-order'], step: 'convert-draft-order', before: confirm },
]

async function acceptCodes({ container, input }: Step<{ order_id: string; promo_codes: string[] }>): Promise<void> {
  const { own, foreign: typed } = await classifyCodes(container, input.promo_codes, [])
  input.promo_codes = [...own, ...typed]
  const read = typed.length > 0 ? await readOrder(container, input.order_id) : undefined
  if (!read) return
  const preview = await container.resolve(Modules.ORDER).previewOrderChange(input.order_id) as unknown as Priced
  const had = codesOf(read.order)
  const codes = [...had, ...typed.filter((code) => !had.includes(code))]
  const { quote } = await offer(container, without({ ...read.order, items: preview.items, shipping_methods: preview.shipping_methods }, { codes }), codes)
  const refusal = quote.refused.find(({ code }) => typed.some((other) => sameCode(code, other)))
  if (refusal) throw refuse(refusal)
  await placeholders(container, typed)
}

async function addAdjustments({ container, input, output }: Step<{ order_id: string }>): Promise<void> {
  const read = await readOrder(container, input.order_id)
  const codes = read ? codesOf(read.order) : []
  if (!read || codes.length === 0) return
  const { items, shipping_methods } = output<Priced>('preview-order-change')
  const prepared = output<Prepared>()
  const draft = asPrepared({ ...read.order, items, shipping_methods }, prepared)
  prepare(prepared, draft, (await offer(container, draft, codes)).discounts, await placeholders(container, codes))
}

/** A draft may have waited for days. During an outage it is still sold, unless its code requires a reservation. */
async function confirm({ container, input }: Step<{ id: string }>): Promise<void> {
  const read = await readOrder(container, input.id)
  if (!read || read.held.codes.length === 0) return
  const { quote } = await offer(container, without(read.order, read.held), read.held.codes, true)
  const refusal = quote.refused.find(({ code, key }) => key !== 'unchecked' || scripOf(container).client.requiresReservation(code))
  if (refusal) throw refuse({ ...refusal, message: `${refusal.code}: ${refusal.message}` })
}

async function offer(container: MedusaContainer, draft: Priced, codes: string[], paying = false): Promise<Offer> {
  const { tables } = scripOf(container)
  const held = await tables.held(draft.id) ?? nothingHeld
  const created = await offerFor(container, draft, { ...held, codes }, { paying, automaticPromotions: false })
  await tables.hold(draft.id, { ...held, quote: created.quote, codes: [...new Set([...held.codes, ...created.discounts.map(({ code }) => code)])] })
  return created
}

function codesOf(order: ShopOrder): string[] {
  return (order.promotions ?? []).flatMap((promotion) => (promotion && isPlaceholder(promotion) ? [promotion.code] : []))
}
