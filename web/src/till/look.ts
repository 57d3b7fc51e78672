import { api, ask, Refused, type ApiError, type Voucher } from '../api/client'
import type { components } from '../api/schema'
import { isFinal } from './trouble'

type Request = components['schemas']['RedeemRequest']

/** What a code would do for a sale. */
export type Worth = {
  code: string
  voucher: Voucher
  body: Request
  /** What it takes off, and what is left to pay; nothing where no sum is known. */
  off?: number
  toPay?: number
  /** The card is spent before the sum is paid. */
  partly: boolean
}
/** How a code has come: a scanner or the camera has read it, or it was typed, and then perhaps its PIN. */
export type Given = { scanned?: boolean | undefined; pin?: string | undefined }
/** What a card's points buy. */
export type Reward = { id: string; name: string; points: number }
export type Answer =
  | { is: 'worth'; worth: Worth }
  | { is: 'needs'; what: 'sum' | 'customer'; code: string; voucher: Voucher }
  | { is: 'pin'; code: string; voucher: Voucher; wrong: boolean }
  | { is: 'points'; code: string; voucher: Voucher; rewards: Reward[]; chosen?: Reward }
  | { is: 'blank'; code: string; voucher: Voucher }
  | { is: 'refused'; code: string; voucher?: Voucher; error: ApiError | undefined; usedAt?: string }

/** What the points of a card are enough for, the cheapest first. */
async function rewardsOf({ id: memberId }: Voucher): Promise<Reward[]> {
  const list = await ask(api.GET('/v1/loyalties/members/{memberId}/rewards', { params: { path: { memberId }, query: { affordable_only: true, limit: 100 } } }))
  return list.data.map(({ reward, assignment }) => ({ id: reward.id, name: reward.name, points: assignment.parameters.loyalty?.points ?? 0 })).sort((a, b) => a.points - b.points)
}

/** Asks what a code would do. It uses nothing. */
export async function look(code: string, sum: number | undefined, customer: string | undefined, given: Given = {}): Promise<Answer> {
  try {
    return await worthOf(code, sum, customer, given)
  } catch (e) {
    if (e instanceof Refused && isFinal(e)) return { is: 'refused', code, error: e.answer }
    throw e
  }
}

/** What stands against a card for its PIN. */
function lacksPIN(code: string, voucher: Voucher, error: ApiError | undefined): Answer | undefined {
  if (error?.key === 'pin_attempts_exceeded' || (error?.key === 'pin_required' && voucher.pin_wait_until)) return { is: 'refused', code, voucher, error: { ...error, key: 'pin_attempts_exceeded' } }
  return error?.key === 'pin_required' || error?.key === 'wrong_pin' ? { is: 'pin', code, voucher, wrong: error.key === 'wrong_pin' } : undefined
}

async function worthOf(code: string, sum: number | undefined, customer: string | undefined, given: Given): Promise<Answer> {
  const path = { params: { path: { code } } }
  const voucher = await ask(api.GET('/v1/vouchers/{code}', path))
  const redeemables: Request['redeemables'] = [{ object: 'voucher', id: voucher.code, ...(voucher.has_pin && given) }]
  if (voucher.loyalty_card) {
    const tried = voucher.has_pin ? await ask(api.POST('/v1/validations', { body: { redeemables } })) : undefined
    return lacksPIN(code, voucher, tried?.redeemables[0]?.result.error) ?? { is: 'points', code, voucher, rewards: await rewardsOf(voucher) }
  }
  if (voucher.active && voucher.campaign_id && voucher.gift && !voucher.gift.amount && !voucher.gift.balance) return { is: 'blank', code, voucher }
  // Whoever shows a code that belongs to somebody is that customer.
  const who = voucher.holder_id ?? customer
  const body: Request = { redeemables, ...(sum !== undefined && { order: { amount: sum } }), ...(who && { customer: { id: who } }) }
  const answer = await ask(api.POST('/v1/validations', { body }))
  const first = answer.redeemables[0]
  if (answer.valid && first) {
    const off = first.result.gift?.credits ?? answer.order?.total_discount_amount
    return { is: 'worth', worth: { code, voucher, body, off, toPay: answer.order?.total_amount, partly: voucher.gift !== undefined && (answer.order?.total_amount ?? 0) > 0 } }
  }
  const error = first?.result.error
  const lacks = lacksPIN(code, voucher, error)
  if (lacks) return lacks
  if (sum === undefined && (error?.key === 'missing_order' || error?.key === 'missing_amount' || error?.key === 'order_rules_violated')) return { is: 'needs', what: 'sum', code, voucher }
  if (!who && (error?.key === 'missing_customer' || error?.key === 'customer_rules_violated')) return { is: 'needs', what: 'customer', code, voucher }
  if (error?.key !== 'quantity_exceeded') return { is: 'refused', code, voucher, error }
  const uses = await ask(api.GET('/v1/vouchers/{code}/redemption', path))
  const last = uses.redemption_entries.find((r) => r.object === 'redemption' && r.result === 'SUCCESS' && r.status !== 'ROLLED_BACK')
  return { is: 'refused', code, voucher, error, usedAt: last?.date }
}
