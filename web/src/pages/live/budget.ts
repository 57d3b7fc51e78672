import type { Campaign } from '../../api/client'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'

type Summary = components['schemas']['CampaignSummary']

/** What a campaign runs out of first: of its limits one that is used up, or the one with the smallest part free, else its codes. */
export type Budget = { used: number; reserved: number; whole: number; free: number; money: boolean; usedUp: boolean }

/** How often a campaign is used: what was rolled back is no use. */
export const usesOf = (s: Summary) => s.redemptions.total_succeeded - s.redemptions.total_rolled_back

export function budgetOf(s: Summary | undefined, c: Campaign | undefined): Budget | undefined {
  if (!s || !c) return undefined
  const perCode = c.type === 'STATIC' ? c.voucher?.redemption?.quantity : undefined // others make codes as they are needed
  const all: Budget[] = (s.limits ?? []).map((l) => {
    const whole = l.redemptions ?? l.discount_amount ?? l.gift_amount ?? l.order_amount ?? 0
    return { used: l.used, reserved: l.locked, whole, free: Math.max(0, whole - l.used - l.locked), money: l.redemptions === undefined, usedUp: Boolean(l.used_up) }
  })
  if (perCode && s.vouchers.total > 0) {
    const whole = perCode * s.vouchers.total
    const used = usesOf(s)
    const reserved = s.redemptions.total_locked ?? 0
    // More uses than that: some codes have a limit of their own, and the sum says nothing.
    if (used + reserved <= whole) all.push({ used, reserved, whole, free: whole - used - reserved, money: false, usedUp: used === whole })
  }
  return all.sort((a, b) => Number(b.usedUp) - Number(a.usedUp) || a.free / a.whole - b.free / b.whole)[0]
}

/** Writes figures of a budget: money, or a number of uses. */
export function useBudgetFigure() {
  const f = useFormat()
  return (b: Budget | undefined, n: number) => (b?.money ? f.money(n) : f.count(n))
}
