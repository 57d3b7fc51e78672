import { api, ignoreNotFound, omitEmpty, RequestError, unwrap, type ApiError, type Voucher } from '../api/client'
import { isFreeShipping, type Requirement } from '../cart/labels'
import { allPages } from '../pagination'
import type { Receipt } from '../receipt'
import { parseSaleNumber } from '../sale-number'
import type { Customer } from './customer'
import { decisive, isOfCustomer, isVague, own } from './decisive'
import { isFinal } from './failure'
import { offOf, validateSale, type SaleRequest, type Verdict } from './pricing'

/** A code's effect on a sale. It has no discount until the total is known. */
export type Use = { code: string; voucher: Voucher; off?: number | undefined }
/** The combined effect of a sale's codes. */
export type Valuation = {
  uses: Use[]
  /** The automatic discounts that the server has added. */
  promotions: { name: string; off: number }[]
  body: SaleRequest
  /** The total discount and amount due. */
  off?: number | undefined
  toPay?: number | undefined
  /** The discount per line. */
  lines: number[]
}
/** Whether a code was scanned, or typed with an optional PIN. */
export type EntryMethod = { scanned?: boolean | undefined; pin?: string | undefined }
export type Held = { code: string; given: EntryMethod }
export type Reward = { id: string; name: string; points: number }
/** A result describes the code that blocks the sale, or else the last code. */
export type LookupResult = { /** The sale's codes, if all were found. */ held?: Use[] } & (
  | { is: 'worth'; code: string; voucher: Voucher; worth: Valuation }
  | { is: 'needs'; what: 'sum' | 'customer'; code: string; voucher: Voucher; needs: Requirement[] }
  | { is: 'lacks'; code: string; voucher: Voucher; needs: Requirement[] }
  | { is: 'pin'; code: string; voucher: Voucher; wrong: boolean }
  | { is: 'points'; code: string; voucher: Voucher; rewards: Reward[]; chosen?: Reward }
  | { is: 'load'; how: 'activation' | 'top-up'; code: string; voucher: Voucher }
  | { is: 'sale'; code: string; voucher?: undefined; receipt: Receipt }
  | { is: 'refused'; code: string; voucher?: Voucher; error: ApiError | undefined; /** The rule's custom message. */ said?: string | undefined; usedAt?: string; /** The code whose owner is assumed to be the customer. */ holderOf?: string | undefined; /** The other codes, which leave nothing to pay. */ coveredBy?: Use[] }
)
type Known = Held & { voucher: Voucher }

/** Returns the affordable rewards, cheapest first. */
async function rewardsOf({ id: memberId }: Voucher): Promise<Reward[]> {
  const pages = await allPages((cursor) => unwrap(api.GET('/v1/loyalties/members/{memberId}/rewards', { params: { path: { memberId }, query: omitEmpty({ affordable_only: true, limit: 100, cursor }) } })))
  return pages.flatMap((page) => page.data).map(({ reward, assignment }) => ({ id: reward.id, name: reward.name, points: assignment.parameters.loyalty?.points ?? 0 })).sort((a, b) => a.points - b.points)
}

/** Resolves a code regardless of spaces and dashes. Ambiguous input matches nothing. */
export async function resolveCode(text: string): Promise<string | undefined> {
  const { data } = await unwrap(api.POST('/v1/find', { body: { text } }))
  const codes = data.flatMap((f) => (f.object === 'voucher' && f.by === 'code' && f.code ? [f.code] : []))
  return codes.length === 1 ? codes[0] : codes.find((code) => code.toUpperCase() === text.toUpperCase())
}

/** Returns the sale that a typed or scanned sale number denotes, if any. */
export async function findSale(code: string): Promise<LookupResult | undefined> {
  const orderId = parseSaleNumber(code)
  if (!orderId) return undefined

  const receipt = await unwrap(api.GET('/v1/till/sales/{orderId}', { params: { path: { orderId } } })).catch(ignoreNotFound)

  return receipt && { is: 'sale', code, receipt }
}

/** Validates one or more codes without redeeming them. */
export async function lookUp(codes: Held[], order: SaleRequest['order'], customer: Customer | undefined): Promise<LookupResult> {
  const known: Known[] = []
  let code = ''
  try {
    for (const held of codes) {
      code = held.code
      const one = { ...held, voucher: await unwrap(api.GET('/v1/vouchers/{code}', { params: { path: { code } } })) }
      const alone = await apart(one)
      if (alone) return alone
      const twice = known.findIndex((k) => k.voucher.id === one.voucher.id) // spelled in two ways
      known.splice(twice < 0 ? known.length : twice, 1, one)
    }
    const answer = await (order || known.length === 1 ? together(known, order, customer) : beforeTheSum(known, customer))
    return { ...((await refusedBehind(answer, known, order, customer)) ?? (await notNeeded(answer, known, order, customer)) ?? answer), held: known.map((k) => ({ code: k.code, voucher: k.voucher })) }
  } catch (e) {
    if (!(e instanceof RequestError && isFinal(e))) throw e

    const sale = e.answer?.key === 'not_found' ? await findSale(code) : undefined

    return sale ?? { is: 'refused', code, error: e.answer }
  }
}

/**
 * While an earlier code needs input, the latest is not evaluated, but a permanent decline is shown
 * immediately.
 */
async function refusedBehind(answer: LookupResult, known: Known[], order: SaleRequest['order'], customer: Customer | undefined) {
  const last = known.slice(-1)
  if ((answer.is !== 'needs' && answer.is !== 'lacks') || answer.code === last[0]?.code) return undefined
  const alone = await together(last, order, saleCustomer(known, customer))
  return alone.is === 'refused' ? alone : undefined
}

/** Handles a valid code when the others cover the total. This reveals its balance, so the PIN is checked first. */
async function notNeeded(answer: LookupResult, known: Known[], order: SaleRequest['order'], customer: Customer | undefined): Promise<LookupResult | undefined> {
  if (answer.is !== 'refused' || answer.error?.key !== 'no_effect' || known.length === 1) return undefined
  const who = saleCustomer(known, customer)
  const [alone, others] = await Promise.all([together(known.filter((k) => k.code === answer.code), order, who), together(known.filter((k) => k.code !== answer.code), order, who)])
  if (alone.is === 'pin' || alone.is === 'refused') return alone
  return others.is === 'worth' && others.worth.toPay === 0 ? { ...answer, coveredBy: others.worth.uses } : undefined
}

const redeemable = ({ voucher, given }: Known) => ({ object: 'voucher' as const, id: voucher.code, ...(voucher.has_pin && given) })

/** Returns the result for a PIN error. */
function lacksPIN({ code, voucher }: Known, error: ApiError | undefined): LookupResult | undefined {
  if (error?.key === 'pin_attempts_exceeded' || (error?.key === 'pin_required' && voucher.pin_wait_until)) return { is: 'refused', code, voucher, error: { ...error, key: 'pin_attempts_exceeded' } }
  return error?.key === 'pin_required' || error?.key === 'wrong_pin' ? { is: 'pin', code, voucher, wrong: error.key === 'wrong_pin' } : undefined
}

/** Handles cards that do not pay toward a sale. */
async function apart(one: Known): Promise<LookupResult | undefined> {
  const { code, voucher } = one
  if (voucher.loyalty_card) {
    const tried = voucher.has_pin ? await unwrap(api.POST('/v1/validations', { body: { redeemables: [redeemable(one)] } })) : undefined
    return lacksPIN(one, tried?.redeemables[0]?.result.error) ?? { is: 'points', code, voucher, rewards: await rewardsOf(voucher) }
  }

  const isBlank = voucher.gift && !voucher.gift.amount && !voucher.gift.balance
  const isForSale = voucher.active && voucher.campaign_id

  return isBlank && isForSale ? { is: 'load', how: 'activation', code, voucher } : undefined
}

/** Returns the entered customer, or else the owner of a presented code. */
function saleCustomer(known: Known[], customer: Customer | undefined) {
  const id = known.find((k) => k.voucher.holder_id)?.voucher.holder_id
  return customer ?? (id ? { id } : undefined)
}

/** Combining codes requires a total. Until then, the result describes the latest code. */
async function beforeTheSum(known: Known[], customer: Customer | undefined): Promise<LookupResult> {
  const last = await together(known.slice(-1), undefined, saleCustomer(known, customer))
  return last.is === 'worth' ? { is: 'needs', what: 'sum', code: last.code, voucher: last.voucher, needs: [] } : last
}

/** Prices a cart without codes. It returns undefined if no automatic discount applies. */
export async function lookUpAutomatic(order: NonNullable<SaleRequest['order']>, customer: Customer | undefined): Promise<Valuation | undefined> {
  const { totals } = await validateSale({ redeemables: [], order, ...(customer && { customer }) })
  return totals.toPay === undefined || totals.promotions.length === 0 ? undefined : { ...totals, uses: [] }
}

async function together(known: Known[], order: SaleRequest['order'], customer: Customer | undefined): Promise<LookupResult> {
  const who = saleCustomer(known, customer)
  const { results, totals } = await validateSale({ redeemables: known.map(redeemable), ...(order && { order }), ...(who && { customer: who }) })
  const verdicts = known.map((k, i) => ({ ...k, verdict: results.find((v) => v.id === k.voucher.code) ?? results[i] }))
  const stops = verdicts.find((k) => k.verdict?.status === 'INAPPLICABLE') ?? verdicts.find((k) => k.verdict?.status !== 'APPLICABLE')
  if (stops) {
    const no = await refusal(stops, stops.verdict, totals.body)
    const supposed = no.is === 'refused' && !customer && !stops.voucher.holder_id && isOfCustomer(no.error)
    return supposed ? { ...no, holderOf: known.find((k) => k.voucher.holder_id)?.code } : no
  }
  const uses = verdicts.map(({ code, voucher, verdict }) => ({ code, voucher, off: order && offOf(verdict) }))
  // The server may redeem a code with no effect. A free item counts as an effect at any price.
  const idle = uses.find(({ voucher: { discount }, off }) => (isFreeShipping(discount) ? !off : off === 0 && discount?.type !== 'UNIT'))
  if (idle) return { is: 'refused', ...idle, error: own(isFreeShipping(idle.voucher.discount) ? 'no_shipping' : 'no_effect') }
  const { code, voucher } = known[known.length - 1] as Known
  return { is: 'worth', code, voucher, worth: { ...totals, uses } }
}

const explain = (one: Known, { order, customer }: Partial<SaleRequest> = {}) => unwrap(api.POST('/v1/explain', { body: { redeemables: [redeemable(one)], ...(order && { order }), ...(customer && { customer }) } }))

/** The server reveals a first-order condition to the POS only when no customer is given. */
const firstOrderOf = async (one: Known) => (await explain(one)).terms?.needs?.filter((n) => n.kind === 'first_order') ?? []

async function refusal(one: Known, verdict: Verdict | undefined, body: SaleRequest): Promise<LookupResult> {
  const { code, voucher } = one
  const [hasOrder, hasCustomer] = [body.order !== undefined, body.customer !== undefined]
  const error = verdict?.result.error
  const hasPromotions = body.options?.automatic_promotions || body.redeemables.some((r) => r.object === 'promotion_tier')
  const conflict = hasPromotions ? 'not_with_discounts' : 'not_together'
  if (!error) return { is: 'refused', code, voucher, error: own(verdict?.result.details?.key === 'no_effect' ? 'no_effect' : conflict) }
  const pin = lacksPIN(one, error)
  if (pin) return pin
  if (error.key === 'customer_rules_violated' && !error.validation_rule_id && voucher.holder_id && hasCustomer) return { is: 'refused', code, voucher, error: own(voucher.gift?.balance === 0 ? 'gift_amount_exceeded' : 'anothers') }
  const needs = error.lacks?.not_yet ? error.lacks.needs : []
  const cartNeeds = needs.filter((n) => n.kind !== 'customer')
  if (!hasOrder && needs.length > 0 && isFreeShipping(voucher.discount)) return { is: 'refused', code, voucher, error: own('no_shipping') } // a typed total has no shipping
  const needsCustomer = needs.length > cartNeeds.length || (!hasCustomer && error.key === 'customer_rules_violated')
  const customerNeeds = needsCustomer ? await firstOrderOf(one) : []
  if (!hasOrder && cartNeeds.length > 0) return { is: 'needs', what: 'sum', code, voucher, needs: [...cartNeeds.filter((n) => n.kind !== 'order'), ...customerNeeds] }
  if (needsCustomer) return { is: 'needs', what: 'customer', code, voucher, needs: [...cartNeeds, ...customerNeeds] }
  if (cartNeeds.length > 0) return { is: 'lacks', code, voucher, needs: cartNeeds }
  // The server reports cart problems before limits, so check the code's own usage.
  const { quantity, redeemed_quantity: used } = voucher.redemption ?? {}
  if (voucher.gift?.balance === 0 && error.lacks) return { is: 'refused', code, voucher, error: own('gift_amount_exceeded') }
  if (!(quantity && (used ?? 0) >= quantity && (error.lacks || error.key === 'quantity_exceeded'))) return explained(one, error, body)
  const uses = await unwrap(api.GET('/v1/vouchers/{code}/redemption', { params: { path: { code } } }))
  const last = uses.redemption_entries.find((r) => r.object === 'redemption' && r.result === 'SUCCESS' && r.status !== 'ROLLED_BACK')
  return { is: 'refused', code, voucher, error, usedAt: last?.date }
}

/** Asks for the total if that is all the code lacks, as a code with a budget does. */
async function explained(one: Known, error: ApiError, body: SaleRequest): Promise<LookupResult> {
  const { code, voucher } = one
  const underlying = await behind(one, error, body)
  if (!underlying && error.key === 'missing_order') return { is: 'needs', what: 'sum', code, voucher, needs: [] }

  return { is: 'refused', code, voucher, error, ...underlying }
}

/** Finds an underlying decline that applies to any cart. */
async function behind(one: Known, error: ApiError, body: SaleRequest) {
  if (!isVague(error)) return undefined
  const [{ checks = [] }, first] = await Promise.all([explain(one, body), body.customer ? firstOrderOf(one) : []])
  return decisive(checks, first.length > 0)
}
