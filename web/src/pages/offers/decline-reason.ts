import type { Campaign } from '../../api/client'
import { useFormat } from '../../format'
import { isRestReserved } from '../../reserved'
import { useText } from '../../text'
import { rulesOf, termsOf, useConditions, useProductNames } from './terms'

export type DeclineCause = { key: string; cause?: string | undefined }

/** Groups declines by key and cause, most frequent first. */
export function byReason(counts: (DeclineCause & { count: number })[]) {
  const sums = new Map<string, DeclineCause & { id: string; count: number }>()
  for (const { key, cause, count } of counts) {
    const id = `${key} ${cause}`
    sums.set(id, { id, key, cause, count: count + (sums.get(id)?.count ?? 0) })
  }
  return [...sums.values()].sort((a, b) => b.count - a.count)
}

/** Describes a decline from its recorded cause, falling back to its key. */
export function useDeclineReason() {
  const { t } = useText()
  const b = t.going.because
  const causes: Record<string, Record<string, string | undefined>> = { budget_exceeded: b.budgets, locked_by_session: { ...b.reserved, sessions_per_customer: b.causes['sessions_per_customer'] } }
  return ({ key, cause = '' }: DeclineCause) => (causes[key] ?? b.causes)[cause] ?? (key === 'quantity_exceeded' ? b.someLimit : (t.refusals[key] ?? t.errors[key] ?? t.going.otherReason))
}

/** Adds the campaign's current terms, which may have changed since the decline. */
export function useReason() {
  const { t } = useText()
  const f = useFormat()
  const names = useProductNames()
  const conditions = useConditions()
  const causeOf = useDeclineReason()
  const b = t.going.because
  return (c: Campaign, { key, cause = '' }: DeclineCause): { title: string; because: string } => {
    const products = names(termsOf(c).discount?.applicable_to ?? [])
    const ids = rulesOf(c)
    const [forProducts, byRules] = [products && b.goods(products), ids.length > 0 && !conditions.isPending(ids) && b.rules(conditions.of(ids))]
    const times = c.voucher?.redemption?.quantity
    const person = cause === 'per_customer_per_campaign' && c.limits?.find((l) => l.scope === cause && !l.period && l.redemptions)?.redemptions
    const own: Record<string, (string | false | 0 | null | undefined)[]> = {
      order_rules_violated: !cause ? [forProducts, byRules] : cause === 'goods_missing' ? [forProducts || byRules] : [byRules],
      no_effect: [forProducts],
      locked_by_session: [isRestReserved(key, cause) && b.comesBack],
      customer_rules_violated: cause === 'other_holder' ? [b.holder] : [byRules, cause && ids.length === 0 && b.noRules, !cause && c.voucher?.holder_only && b.holder],
      redemption_rules_violated: [byRules, !cause && Boolean(c.branch_ids?.length) && b.branches],
      quantity_exceeded: [cause === 'per_code' && times && b.times(times), person && b.timesEach(person)],
      voucher_expired: cause ? [b.keys[key]] : [c.expiration_date && Date.parse(c.expiration_date) <= Date.now() && b.ended(f.end(c.expiration_date))],
      voucher_not_active: cause ? [b.keys[key]] : [c.start_date && b.begins(f.day(c.start_date))],
    }
    return { title: key === 'quantity_exceeded' && cause === 'per_code' && (times ?? 0) > 1 ? b.allTimes : causeOf({ key, cause }), because: own[key]?.filter(Boolean).join(' ') || (!cause && b.keys[key]) || '' }
  }
}
