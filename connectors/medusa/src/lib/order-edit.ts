// Edits, exchanges and claims of a placed order. The codes that it was sold with are never declined.

import type { MedusaContainer } from '@medusajs/framework/types'
import { ChangeActionType, Modules } from '@medusajs/framework/utils'
import type { CatalogSnapshot, Discount, Quote } from '../connector'
import { portion, scaleDiscounts } from '../connector/money'
import { withSoldNames } from '../connector/quote'
import type { Applied, Held } from '../modules/scrip/tables'
import { asPrepared, basketOf, count, discountsIn, lineOf, offersOf, prepare, type Prepared, type Priced, without, withPromotions } from './basket'
import { describeLines } from './catalog'
import { heldIdOf, numberOf, readOrder, returnedOf, type ShopOrder } from './order'
import { callOptionsOf, scripOf } from './plugin'
import { placeholders } from './placeholders'
import type { Extension, Step } from './steps'

interface Input {
  order: { id: string; promotions?: object[] }
  orderChange: { id: string; version: number; carry_over_promotions?: boolean | null }
}

const workflows = ['compute-adjustments-for-preview']

export const orderEdits: Extension<Input>[] = [
  { workflows, step: 'preview-order-change', before: enableCarryOver },
  { workflows, step: 'prepare-adjustments-from-promotion-actions', after: carryOver },
  { workflows, step: 'delete-order-change-actions', after: shrink },
]

/** Medusa recalculates only orders that list a promotion, and automatic ones have no placeholder. It ignores an entry without a code. */
async function enableCarryOver({ container, input }: Step<Input>): Promise<void> {
  if (!input.orderChange.carry_over_promotions || input.order.promotions?.length) return

  const read = await readOrder(container, input.order.id)
  if (read?.held.promotions?.length) input.order.promotions = [{}]
}

/** Carries promotions over. Scrip recalculates the codes with their terms at the time of sale. */
async function carryOver(step: Step<Input>): Promise<void> {
  const { container } = step
  const edit = await editOf(step)
  if (!edit) return
  const prepared = step.output<Prepared>()
  const preview = asPrepared(edit.preview, prepared)
  const kept = proratedDiscounts(edit.order, preview, edit.applied)
  const { discounts, catalog } = await recalculate(container, edit.order, preview, kept, edit.applied.quote)
  await rememberAdditions(container, heldIdOf(edit.order), discounts, catalog)
  prepare(prepared, preview, discounts, await placeholders(container, edit.applied.codes))
}

/** Added items may get new promotions and catalog values. The earlier ones stay stored, since the edit may be cancelled. */
async function rememberAdditions(container: MedusaContainer, id: string, discounts: Discount[], catalog?: CatalogSnapshot): Promise<void> {
  const { tables } = scripOf(container)
  const held = await tables.held(id)
  if (!held) return

  if (catalog && held.quote) held.quote.basis.catalog = { ...held.quote.basis.catalog, ...catalog }
  if (catalog || held.promotions?.length) await tables.hold(id, withPromotions(held, discounts))
}

/** Prorates adjustments. Without carry-over, Medusa keeps a line's full adjustment when its quantity drops. */
async function shrink(step: Step<Input>): Promise<void> {
  const edit = await editOf(step)
  if (!edit) return
  const { order, applied } = edit
  const own = without(order, applied)
  const items = edit.preview.items.flatMap((item) => {
    const was = own.items.find(({ id }) => id === item.id)
    const now = { ...item, adjustments: was?.adjustments }
    return was && lineOf(now, order.currency_code).amount < lineOf(was, order.currency_code).amount ? [now] : []
  })
  if (items.length === 0) return
  const shrunk = { ...order, items, shipping_methods: [] }
  const prepared: Prepared = { lineItemAdjustmentsToCreate: [], shippingMethodAdjustmentsToCreate: [], computedPromotionCodes: [] }
  prepare(prepared, shrunk, proratedDiscounts(order, shrunk, applied), await placeholders(step.container, applied.codes))
  await step.container.resolve(Modules.ORDER).addOrderAction(items.map(({ id, adjustments = [] }) => ({
    order_id: order.id,
    order_change_id: step.input.orderChange.id,
    version: step.input.orderChange.version,
    action: ChangeActionType.ITEM_ADJUSTMENTS_REPLACE,
    details: { reference_id: id, adjustments: [...adjustments, ...prepared.lineItemAdjustmentsToCreate.filter((a) => a.item_id === id)] },
  })))
}

async function editOf({ container, input, output }: Step<Input>): Promise<{ order: ShopOrder; preview: Priced; applied: Held } | undefined> {
  const read = await readOrder(container, input.order.id)
  if (!read || offersOf(read.held).length === 0) return undefined
  const { items, shipping_methods } = output<Priced>('preview-order-change')
  return { order: read.order, preview: { ...read.order, items, shipping_methods }, applied: read.held }
}

/** Lines keep their discounts, prorated if they have shrunk. New lines get none. */
function proratedDiscounts(order: ShopOrder, preview: Priced, applied: Applied): Discount[] {
  const amounts = (priced: Priced) => new Map(priced.items.map((item) => [item.id, lineOf(item, order.currency_code).amount]))
  const [before, after] = [amounts(without(order, applied)), amounts(preview)]
  const { shipping = 0 } = basketOf(preview)
  const sold = discountsIn(order, applied).map((discount) => ({ ...discount, shipping: Math.min(discount.shipping, shipping) }))

  return scaleDiscounts(sold, (total, id) => portion(total, after.get(id) ?? 0, before.get(id) ?? 0))
}

/** Quotes only the unreturned units. Medusa spreads an adjustment over all units, including returned ones. */
async function recalculate(
  container: MedusaContainer, order: ShopOrder, preview: Priced, kept: Discount[], sold?: Quote,
): Promise<{ discounts: Discount[]; catalog?: CatalogSnapshot }> {
  const basket = basketOf(preview)
  const leaving = new Map(preview.items.map((item) => [item.id, returnedOf(item) + count(item.detail?.return_requested_quantity)]))
  const lines = basket.lines.flatMap((line) => {
    const quantity = line.quantity - (leaving.get(line.id) ?? 0)
    return quantity > 0 ? [{ ...line, quantity, amount: portion(line.amount, quantity, line.quantity), units: line.quantity }] : []
  })

  const codes = kept.filter(({ promotion }) => !promotion).map(({ code }) => code)
  const automaticPromotions = kept.some(({ promotion }) => promotion)
  const query = { ...basket, lines, id: order.id, orderId: numberOf(container, order), placed: true, codes, automaticPromotions }
  const quote = await scripOf(container).client.quote(await describeLines(container, query, preview.items, sold), callOptionsOf(container))
  if (quote.source === 'last' || quote.refused.length > 0) return { discounts: kept }

  const quoted = new Map(lines.map((line) => [line.id, line]))
  const recalculated = scaleDiscounts(withSoldNames(quote.discounts, kept), (total, id) => {
    const line = quoted.get(id)
    return line ? Math.round(total * line.units / line.quantity) : 0
  })

  // Gifts and returned lines were not quoted. They keep their discounts, even from a promotion that no longer applies to the rest.
  const unquoted = scaleDiscounts(kept.map((discount) => ({ ...discount, shipping: 0 })), (total, id) => (quoted.has(id) ? 0 : total))

  return { discounts: [...recalculated, ...unquoted], catalog: quote.basis.catalog }
}
