import { useQueries } from '@tanstack/react-query'
import * as branches from '../../api/branches'
import type { Campaign } from '../../api/client'
import { pollInterval } from '../../api/overview'
import * as refusals from '../../api/refusals'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { periodBegin } from '../offers/counts-since'
import { isMoneyLimit, maximumOf } from './limit-scope'

type Usage = components['schemas']['LimitUsage']

/** A location whose budget is low or exhausted (gone). left describes the remainder. */
export type LowBudget = { id: string | undefined; name: string; limit: Usage; gone: boolean; taken: string; left: string }

/** A budget is low when less than 1/lowFraction remains. */
const lowFraction = 10

const remainingOf = (l: Usage) => Math.max(0, maximumOf(l) - l.used - l.locked)

/** Returns each campaign's low store budgets. unplaced counts declines that none of them explains. */
export function useLowBudgets(campaigns: Campaign[]) {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const limited = campaigns.filter((c) => c.limits?.some((l) => l.scope === 'per_branch'))
  const budgets = useQueries({ queries: limited.map((c) => ({ ...branches.budgets(c.id), refetchInterval: pollInterval })) })
  const refused = useQueries({ queries: limited.map((c) => ({ ...refusals.list({ campaign: c.id, key: 'budget_exceeded', with_validations: false, limit: 100 }), enabled: may('redemptions'), refetchInterval: pollInterval })) })
  // Registers validate first, and those declines are counted without a location.
  const checked = useQueries({ queries: limited.map((c, i) => {
    const from = Math.max(Date.parse(c.updated_at ?? '') || 0, ...(budgets[i]?.data?.data ?? []).flatMap((b) => b.limits.map(periodBegin)))
    return { ...refusals.counts(c.id, from ? refusals.countedFrom(from) : ''), enabled: may('redemptions') && budgets[i]?.data !== undefined, refetchInterval: pollInterval }
  }) })
  const all = limited.map((c, i) => {
    const changed = Date.parse(c.updated_at ?? c.created_at) // the budget may have been raised since a decline
    const declined = (place: string | undefined, l: Usage) => isMoneyLimit(l) &&
      Boolean(refused[i]?.data?.data.some((r) => r.cause === 'per_branch' && r.branch_id === place && Date.parse(r.created_at) > Math.max(changed, periodBegin(l))))
    const each = (budgets[i]?.data?.data ?? []).flatMap((b): LowBudget[] => {
      const l = b.limits.toSorted((x, y) => Number(y.used_up ?? false) - Number(x.used_up ?? false) || remainingOf(x) / maximumOf(x) - remainingOf(y) / maximumOf(y))[0]
      if (!l) return []
      const free = remainingOf(l)
      const tooLittle = Boolean(l.used_up || l.all_reserved)
      const hasRefused = declined(b.branch_id, l)
      const gone = free === 0 || tooLittle || hasRefused
      const write = isMoneyLimit(l) ? (n: number) => f.money(n, l.gift_amount ? c.voucher?.gift?.currency : undefined) : f.count
      const left = free === 0 ? t.br.noneLeft : (hasRefused ? t.br.didNotFit : tooLittle ? t.br.tooLittle : t.br.littleLeft)(write(free))
      return [{ id: b.branch_id, name: b.branch ?? t.br.webShop, limit: l, gone, taken: t.going.takenOf(write(l.used + l.locked), write(maximumOf(l))), left }]
    })
    const unplaced = each.some((one) => one.gone) ? 0 : (checked[i]?.data?.data ?? []).reduce((n, r) => n + (r.key === 'budget_exceeded' && r.cause === 'per_branch' ? r.count : 0), 0)
    return { campaign: c, places: each.filter(({ gone, limit: l }) => gone || remainingOf(l) * lowFraction < maximumOf(l)), unplaced, emptiest: each.toSorted((x, y) => remainingOf(x.limit) - remainingOf(y.limit))[0] }
  })
  const asked = [...budgets, ...refused, ...checked]
  return { all, loading: asked.some((q) => q.isLoading), failed: asked.find((q) => q.error) }
}
