import { useQuery } from '@tanstack/react-query'
import * as campaigns from '../../api/campaigns'
import type { Campaign } from '../../api/client'
import type { Approval } from '../../api/approvals'
import { useFormat } from '../../format'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { changeOf, starts } from './describe'

type Limit = NonNullable<Campaign['limits']>[number]

const budgetIn = (l: Limit) => (l.scope === 'per_campaign' ? (l.discount_amount ?? l.gift_amount) : undefined)

/** Returns the current values of the request fields that can be read from a campaign. */
function fieldsOf(c: Campaign): Record<string, unknown> {
  const others = c.limits?.filter((l) => budgetIn(l) === undefined)
  const budget = (period?: string) => c.limits?.filter((l) => l.period === period).map(budgetIn).find((sum) => sum !== undefined)
  return {
    budget: budget(), 'budget.day': budget('day'), 'budget.week': budget('week'), 'budget.month': budget('month'), limits: others?.length ? others : undefined,
    name: c.name, start_date: c.start_date, expiration_date: c.expiration_date, exclusive: c.exclusive || undefined, one_code_per_order: c.one_code_per_order || undefined, in_store: c.in_store || undefined, automatic: c.automatic || undefined, sale: c.sale || undefined, join_by: c.join_by, discount: c.voucher?.discount, gift_amount: c.voucher?.gift?.amount,
    quantity: c.voucher?.redemption?.quantity ?? undefined, per_customer: c.voucher?.redemption?.per_customer ?? undefined,
  }
}

/** A requested increase of these is also satisfied by a larger value or no limit. */
const bounds = /^(budget|expiration_date|quantity|per_customer)/
const sizeOf = (value: unknown) => (value === undefined ? Infinity : typeof value === 'string' ? Date.parse(value) : Number(value))

/** Reports whether the campaign already matches a lapsed request. */
export function isFulfilled(r: Approval, c: Campaign) {
  if (r.status !== 'stale' && r.status !== 'expired') return false
  if (starts(r)) return c.active !== false
  const now = fieldsOf(c)
  return r.changes.length > 0 && r.changes.every(({ field, before, after }) => field in now &&
    (bounds.test(field) && sizeOf(after) > sizeOf(before) ? sizeOf(now[field]) >= sizeOf(after) : JSON.stringify(now[field]) === JSON.stringify(after)))
}

/** Returns a notice if a lapsed request is already fulfilled, or ''. */
export function useFulfilled(r: Approval | undefined) {
  const { t } = useText()
  const f = useFormat()
  const id = r?.about.type === 'campaign' && r.kind !== 'file' && ['stale', 'expired'].includes(r.status) ? r.about.id : undefined
  const c = useQuery({ ...campaigns.one(id ?? ''), enabled: usePermission()('offers') && Boolean(id) }).data
  if (!r || !c || !isFulfilled(r, c)) return ''
  const { budget } = fieldsOf(c)
  return changeOf(r, 'budget') && typeof budget === 'number' ? t.rq.metBudget(f.money(budget, r.currency)) : t.rq.metWhy
}
