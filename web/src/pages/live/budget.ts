import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { isMoneyLimit, maximumOf } from '../branches/limit-scope'

type Live = components['schemas']['CampaignLive']
type Summary = components['schemas']['CampaignSummary']

/** A campaign's tightest limit, including code uses: an exhausted one, or the smallest remaining fraction. */
export type Budget = { used: number; reserved: number; whole: number; free: number; money: boolean; usedUp: boolean; allReserved: boolean; closed: boolean; period: components['schemas']['Allowance']['period'] }

/** Counts redemptions net of rollbacks. */
export const usesOf = (s: Summary) => s.redemptions.total_succeeded - s.redemptions.total_rolled_back

export function budgetOf({ summary, code_uses: codes }: Live): Budget | undefined {
  const all = [...(summary.limits ?? []), ...(codes ? [{ ...codes, scope: 'per_campaign' as const, redemptions: codes.limit }] : [])].map((l): Budget => {
    const whole = maximumOf(l)
    return { used: l.used, reserved: l.locked, whole, free: Math.max(0, whole - l.used - l.locked), money: isMoneyLimit(l), usedUp: Boolean(l.used_up), allReserved: Boolean(l.all_reserved), closed: 'codes_closed' in l, period: l.period }
  })
  return all.sort((a, b) => Number(b.usedUp) - Number(a.usedUp) || Number(b.allReserved) - Number(a.allReserved) || a.free / a.whole - b.free / b.whole)[0]
}

/** Formats a budget value as money or a count. */
export function useBudgetFigure() {
  const f = useFormat()
  return (b: Budget | undefined, n: number) => (b?.money ? f.money(n) : f.count(n))
}
