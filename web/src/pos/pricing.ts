import { api, ignoreNotFound, unwrap } from '../api/client'
import type { components } from '../api/schema'
import { shortName } from '../campaign-name'

type Schemas = components['schemas']
export type SaleRequest = Schemas['RedeemRequest'] & { redeemables: Schemas['Redeemable'][] }
export type Verdict = Schemas['ValidationResponse']['redeemables'][number]

// A cashier may have no store, so the request itself must rule out online promotions.
const selection = { automatic_promotions: true, in_store: true }

const isTier = ({ object }: { object: string }) => object === 'promotion_tier'

/** Adds the store's promotions to a sale: the option for automatic campaigns, and the tiers of the others. */
async function withPromotions(sale: SaleRequest) {
  // A node that has not been upgraded lacks this route, and then no campaign can be enabled for stores.
  const selected =
    sale.order &&
    (await unwrap(api.POST('/v1/till/promotions', { body: { ...sale, options: selection } })).catch(ignoreNotFound))

  const tiers = selected?.promotions ?? []
  const redeemables = [...tiers.map(({ id }) => ({ object: 'promotion_tier' as const, id })), ...sale.redeemables]
  const body: SaleRequest = { ...sale, redeemables }

  if (selected?.automatic_promotions) body.options = { ...selection, application_mode: 'ALL' }
  else if (redeemables.length > 1) body.options = { application_mode: 'ALL' }

  return { body, tiers }
}

/** Validates a sale. A named tier that no longer qualifies beside the selected ones is left out. */
async function validate(body: SaleRequest): Promise<{ body: SaleRequest; answer?: Schemas['ValidationResponse'] }> {
  const selects = body.options?.automatic_promotions
  if (body.redeemables.length === 0 && !selects) return { body }

  const answer = (await unwrap(api.POST('/v1/validations', { body }))) as Schemas['ValidationResponse']
  const declined = answer.redeemables.find((verdict) => isTier(verdict) && verdict.status === 'INAPPLICABLE')
  const redeemables = body.redeemables.filter(({ id }) => id !== declined?.id)

  return selects && redeemables.length < body.redeemables.length ? validate({ ...body, redeemables }) : { body, answer }
}

/** Returns the saving, excluding items that the offer adds. */
export function offOf(verdict: Verdict | undefined) {
  const order = verdict?.order
  const added =
    order && verdict.result.discount?.type === 'UNIT' ? order.amount - (order.initial_amount ?? order.amount) : 0

  return verdict?.result.gift?.credits ?? Math.max(0, (order?.total_applied_discount_amount ?? 0) - added)
}

/** Prices a sale with the store's promotions. `results` has the verdicts on its codes. */
export async function validateSale(sale: SaleRequest) {
  const planned = await withPromotions(sale)
  const { body, answer } = await validate(planned.body)

  const verdicts = answer?.redeemables ?? []
  const order = answer?.order
  const tiers = body.options?.automatic_promotions ? (order?.offers ?? []).filter(isTier) : planned.tiers

  const totals = {
    body,
    promotions: tiers.map(({ id, name = id }) => ({
      name: shortName(name),
      off: offOf(verdicts.find((verdict) => verdict.id === id)),
    })),
    off: order && (order.initial_amount ?? order.amount) - order.total_amount,
    toPay: order?.total_amount,
    lines: order?.items?.map((item) => item.discount_amount ?? 0) ?? [],
  }

  return { results: verdicts.filter((verdict) => !isTier(verdict)), totals }
}

/** Returns a sale without codes. It asks for promotions, because only such a request may redeem nothing. */
export function withoutCodes(order: SaleRequest['order'], customer: SaleRequest['customer']): SaleRequest {
  return { redeemables: [], order, ...(customer && { customer }), options: selection }
}

/**
 * Returns the request that redeems a validated sale. Selection needs an order ID and runs again, so
 * the request also insists on the displayed total.
 */
export function toRedeem(body: SaleRequest, orderId: string, total: number | undefined): SaleRequest {
  if (!body.options?.automatic_promotions) return body

  return { ...body, order: { ...body.order, source_id: orderId }, expected_total: total }
}
