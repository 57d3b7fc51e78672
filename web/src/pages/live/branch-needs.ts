import { useQueries } from '@tanstack/react-query'
import * as branches from '../../api/branches'
import { every, type Progress } from '../../api/overview'
import * as refusals from '../../api/refusals'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { useMay } from '../../session'
import { useText } from '../../text'
import { mostOf } from '../branches/places-of'
import { periodBegin } from '../offers/counts-since'
import { useNear } from './near'
import { useWhoChangesOffers, type Need } from './needs'

type Usage = components['schemas']['LimitUsage']

/** With less than one part in so many free, a budget is too small for most orders. */
const littlePart = 10
/** So many places are named; the page of the campaign has all. */
const namedMax = 3

const freeOf = (l: Usage) => Math.max(0, mostOf(l) - l.used - l.locked)

/** The campaigns whose limits of branches, or of the web shop, turn customers away now or soon. */
export function useBranchNeeds(running: Progress[]) {
  const { t } = useText()
  const f = useFormat()
  const may = useMay()
  const near = useNear()
  const who = useWhoChangesOffers()
  const g = t.going
  const limited = running.map((p) => p.campaign).filter((c) => c.limits?.some((l) => l.scope === 'per_branch'))
  const budgets = useQueries({ queries: limited.map((c) => ({ ...branches.budgets(c.id), refetchInterval: every })) })
  const refused = useQueries({ queries: limited.map((c) => ({ ...refusals.list({ campaign: c.id, key: 'budget_exceeded', limit: 100 }), enabled: may('redemptions'), refetchInterval: every })) })
  const needs = limited.flatMap((c, i): Need[] => {
    const changed = Date.parse(c.updated_at ?? c.created_at) // a budget may have been raised since a refusal
    const turnedAway = (place: string | undefined, l: Usage) => l.redemptions === undefined &&
      refused[i]?.data?.data.some((r) => r.cause === 'per_branch' && r.branch_id === place && Date.parse(r.created_at) > Math.max(changed, periodBegin(l)))
    const tight = (budgets[i]?.data?.data ?? []).flatMap((b) => {
      const l = b.limits.toSorted((x, y) => freeOf(x) / mostOf(x) - freeOf(y) / mostOf(y))[0]
      const gone = l !== undefined && (freeOf(l) === 0 || Boolean(turnedAway(b.branch_id, l)))
      return l && (gone || freeOf(l) * littlePart < mostOf(l)) ? [{ name: b.branch ?? t.br.webShop, l, gone }] : []
    })
    const gone = tight.filter((one) => one.gone)
    const told = gone.length > 0 ? gone : tight
    if (told.length === 0) return []
    const left = ({ name, l }: (typeof told)[number]) => {
      const write = l.redemptions === undefined ? (n: number) => f.money(n, l.gift_amount ? c.voucher?.gift?.currency : undefined) : f.count
      return [`${name}: ${g.takenOf(write(l.used + l.locked), write(mostOf(l)))}`, l.until && g.anew(near.moment(Date.parse(l.until)))].filter(Boolean).join(' ')
    }
    const places = [...told.slice(0, namedMax).map((one) => one.name), ...(told.length > namedMax ? [g.morePlaces(told.length - namedMax)] : [])].join(', ')
    return [{
      key: `branches ${c.id}`, when: g.now, urgent: gone.length > 0, refuses: gone.length > 0, what: (gone.length > 0 ? g.placesGone : g.placesLow)(places, c.name),
      why: [gone.length > 0 && g.nowRefused, ...told.slice(0, namedMax).map(left)].filter(Boolean).join(' '), who, label: g.see, to: `/campaigns/${c.id}`,
    }]
  })
  const asked = [...budgets, ...refused]
  return { needs, loading: asked.some((q) => q.isLoading), failed: asked.find((q) => q.error) }
}
