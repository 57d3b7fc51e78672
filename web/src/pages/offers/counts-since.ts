import { useQuery } from '@tanstack/react-query'
import * as audit from '../../api/audit'
import * as campaigns from '../../api/campaigns'
import type { Campaign } from '../../api/client'
import type { components } from '../../api/schema'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { measureOf, webShop } from '../branches/limit-scope'
import { useRelativeTime } from '../live/relative-time'

type Limit = components['schemas']['CampaignLimit']
type Usage = components['schemas']['LimitUsage']

/** Returns the start of a limit's current period, or 0 if it has none. */
export const periodBegin = ({ from }: Usage) => (from ? Date.parse(from) : 0)

/** Whether a campaign was redeemed: only then it matters from when a limit counts. */
export const useWasUsed = (c: Campaign) => Boolean(useQuery(campaigns.summary(c.id)).data?.redemptions.total_succeeded)

const fieldOf = (l: Limit) => ['limits', l.scope, l.branch_id, l.period, measureOf(l)].filter(Boolean).join('.')

/** Says from when a figure counts, where that is later than it seems. The campaign's history knows when a limit was set. */
export function useCountsSince(c: Campaign) {
  const g = useText().t.going
  const may = usePermission()
  const near = useRelativeTime()
  const used = useWasUsed(c)
  const log = useQuery({ ...audit.page({ resource: c.id, cursor: '' }), enabled: may('audit', 'own') }).data
  const isWhole = may('audit') && log !== undefined && !log.has_more
  /** 0 for a limit that the campaign began with. The history has the newest first. */
  const setAt = (l: Limit): number | undefined => {
    const found = log?.data.find((a) => a.changes.some((one) => one.field === 'draft' || (one.field === fieldOf(l) && one.before === undefined)))
    if (!found) return isWhole ? 0 : undefined
    const { branch_id: own, ...ofEach } = l
    if (own && found.changes.some((one) => one.field === fieldOf(ofEach) && one.before !== undefined)) return setAt(ofEach) // it has taken that one's place
    return found.event === 'campaign.updated' ? Date.parse(found.created_at) : 0
  }
  return (l: Usage, branch = webShop) => {
    const fromFirstDay = l.scope === 'per_campaign' && !l.period && !l.order_amount
    if (!used || fromFirstDay || !c.updated_at || Date.parse(c.updated_at) <= periodBegin(l)) return ''
    // The budget of one branch goes on with the count of that for each.
    const times = (c.limits ?? []).filter((one) => one.scope === l.scope && one.period === l.period && measureOf(one) === measureOf(l) && (one.branch_id ?? branch) === branch).map(setAt)
    const known = times.filter((at) => at !== undefined)
    if (known.length === 0 || known.length < times.length) return g.countsSinceSet
    const since = Math.min(...known)
    return since > periodBegin(l) ? g.countsSince(near.moment(since)) : ''
  }
}
