// Edits, exchanges and claims of a placed order. The codes that it was sold with are never declined.

import type { MedusaContainer } from '@medusajs/framework/types'
import { ChangeActionType, Modules } from '@medusajs/framework/utils'
import type { Discount } from '../connector'
import { portion } from '../connector/money'
import { asPrepared, basketOf, count, discountsIn, lineOf, prepare, type Prepared, type Priced, without } from './basket'
import { numberOf, readOrder, returnedOf, type ShopOrder } from './order'
import { callOptionsOf, scripOf } from './plugin'
import { placeholders } from './placeholders'
import type { Extension, Step } from './steps'

interface Input {
  order: { id: string }
  orderChange: { id: string; version: number }
}

const workflows = ['compute-adjustments-for-preview']

export const orderEdits: Extension<Input>[] = [
  { workflows, step: 'prepare-adjustments-from-promotion-actions', after: carryOver },
  { workflows, step: 'delete-order-change-actions', after: shrink },
]

/** Carries promotions over. Scrip recalculates the codes with their terms at the time of sale. */
async function carryOver(step: Step<Input>): Promise<void> {
  const { container } = step
  const edit = await editOf(step)
  if (!edit) return
  const prepared = step.output<Prepared>()
  const preview = asPrepared(edit.preview, prepared)
  const kept = proratedDiscounts(edit.order, preview, edit.codes)
  prepare(prepared, preview, await recalculate(container, edit.order, preview, kept), await placeholders(container, edit.codes))
}

/** Prorates adjustments. Without carry-over, Medusa keeps a line's full adjustment when its quantity drops. */
async function shrink(step: Step<Input>): Promise<void> {
  const edit = await editOf(step)
  if (!edit) return
  const { order, codes } = edit
  const own = without(order, codes)
  const items = edit.preview.items.flatMap((item) => {
    const was = own.items.find(({ id }) => id === item.id)
    const now = { ...item, adjustments: was?.adjustments }
    return was && lineOf(now, order.currency_code).amount < lineOf(was, order.currency_code).amount ? [now] : []
  })
  if (items.length === 0) return
  const shrunk = { ...order, items, shipping_methods: [] }
  const prepared: Prepared = { lineItemAdjustmentsToCreate: [], shippingMethodAdjustmentsToCreate: [], computedPromotionCodes: [] }
  prepare(prepared, shrunk, proratedDiscounts(order, shrunk, codes), await placeholders(step.container, codes))
  await step.container.resolve(Modules.ORDER).addOrderAction(items.map(({ id, adjustments = [] }) => ({
    order_id: order.id,
    order_change_id: step.input.orderChange.id,
    version: step.input.orderChange.version,
    action: ChangeActionType.ITEM_ADJUSTMENTS_REPLACE,
    details: { reference_id: id, adjustments: [...adjustments, ...prepared.lineItemAdjustmentsToCreate.filter((a) => a.item_id === id)] },
  })))
}

async function editOf({ container, input, output }: Step<Input>): Promise<{ order: ShopOrder; preview: Priced; codes: string[] } | undefined> {
  const read = await readOrder(container, input.order.id)
  if (!read || read.held.codes.length === 0) return undefined
  const { items, shipping_methods } = output<Priced>('preview-order-change')
  return { order: read.order, preview: { ...read.order, items, shipping_methods }, codes: read.held.codes }
}

/** Lines keep their discounts, prorated if they have shrunk. New lines get none. */
function proratedDiscounts(order: ShopOrder, preview: Priced, codes: string[]): Discount[] {
  const amounts = (priced: Priced) => new Map(priced.items.map((item) => [item.id, lineOf(item, order.currency_code).amount]))
  const [before, after] = [amounts(without(order, codes)), amounts(preview)]
  return discountsIn(order, codes).map((discount) => ({
    ...discount,
    lines: Object.fromEntries(Object.entries(discount.lines).map(([id, share]) => [id, portion(share, after.get(id) ?? 0, before.get(id) ?? 0)])),
    shipping: Math.min(discount.shipping, basketOf(preview).shipping ?? 0),
  }))
}

/** Quotes only the unreturned units. Medusa spreads an adjustment over all units, including returned ones. */
async function recalculate(container: MedusaContainer, order: ShopOrder, preview: Priced, kept: Discount[]): Promise<Discount[]> {
  const basket = basketOf(preview)
  const leaving = new Map(preview.items.map((item) => [item.id, returnedOf(item) + count(item.detail?.return_requested_quantity)]))
  const lines = basket.lines.flatMap((line) => {
    const quantity = line.quantity - (leaving.get(line.id) ?? 0)
    return quantity > 0 ? [{ ...line, quantity, amount: portion(line.amount, quantity, line.quantity), units: line.quantity }] : []
  })
  const query = { ...basket, lines, id: order.id, orderId: numberOf(container, order), placed: true, codes: kept.map(({ code }) => code) }
  const quote = await scripOf(container).client.quote(query, callOptionsOf(container))
  if (quote.refused.length > 0) return kept
  return quote.discounts.map((discount) => {
    const recalculated = lines.map(({ id, quantity, units }) => [id, Math.round((discount.lines[id] ?? 0) * units / quantity)] as const)
    return { ...discount, lines: { ...kept.find(({ code }) => code === discount.code)?.lines, ...Object.fromEntries(recalculated) } }
  })
}
