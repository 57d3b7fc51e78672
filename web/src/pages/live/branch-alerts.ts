import { useQuery } from '@tanstack/react-query'
import * as overview from '../../api/overview'
import { shortName } from '../../campaign-name'
import { useFormat } from '../../format'
import { useText } from '../../text'
import { useLowBudgets, type LowBudget } from '../branches/low-budget'
import { useRelativeTime } from './relative-time'
import { useCampaignEditors, type Alert } from './alerts'

/** The number of locations shown with figures. The rest are only named. */
const listedMax = 3

/** Alerts for location limits: one for exhausted locations and one for nearly exhausted ones. */
export function useBranchAlerts() {
  const { t } = useText()
  const f = useFormat()
  const g = t.going
  const near = useRelativeTime()
  const editors = useCampaignEditors()
  const limited = useQuery(overview.campaigns({ state: 'running', limit_scope: 'per_branch', order: '-this_week', limit: overview.pageSize }))
  const running = limited.data?.data ?? []
  const { all, loading, failed } = useLowBudgets(running.map((p) => p.campaign))
  const figures = ({ name, taken, left, limit: l }: LowBudget) => [`${name}: ${taken}`, left, l.until && g.anew(near.moment(Date.parse(l.until)))].filter(Boolean).join(' ')
  const way = (id: string) => ({ who: editors, label: g.see, to: `/campaigns/${id}`, search: { tab: 'branches' } })
  const needs = all.flatMap(({ campaign: c, places }) => [true, false].flatMap((gone): Alert[] => {
    const some = places.filter((store) => store.gone === gone)
    if (some.length === 0) return []
    const [listed, others] = [some.slice(0, listedMax), some.slice(listedMax).map((store) => store.name)]
    const names = [...listed.map((store) => store.name), ...(others.length > 0 ? [g.morePlaces(others.length)] : [])].join(', ')
    return [{
      key: `branches ${gone ? 'gone' : 'low'} ${c.id}`, when: g.now, urgent: true, refuses: gone, what: (gone ? g.placesGone : g.placesLow)(names, shortName(c.name)),
      why: [...listed.map(figures), ...(others.length > 0 ? [g.alsoPlaces(others.join(', '))] : [])].join(' '), ...way(c.id),
    }]
  }))
  const unexplained = all.flatMap(({ campaign: c, unplaced, emptiest }): Alert[] => (unplaced > 0 && emptiest ? [{
    key: `branches refused ${c.id}`, when: g.now, urgent: true, refuses: true, what: g.placeRefused(unplaced, shortName(c.name)), why: `${g.emptiest(emptiest.name)} ${emptiest.taken}`, ...way(c.id),
  }] : []))
  return {
    needs: [...needs, ...unexplained],
    notice: limited.data?.has_more && t.lists.storeBudgets(f.count(running.length), f.count(limited.data.total)),
    loading: loading || limited.isPending,
    failed: limited.error ? limited : failed,
  }
}
