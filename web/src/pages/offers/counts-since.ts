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

/** A limit's start time matters only once the campaign has redemptions. */
export const useWasUsed = (c: Campaign) => Boolean(useQuery(campaigns.summary(c.id)).data?.redemptions.total_succeeded)

const fieldOf = (l: Limit) => ['limits', l.scope, l.branch_id, l.period, measureOf(l)].filter(Boolean).join('.')

/** Notes when a counter started later than expected, based on the audit log. */
export function useCountsSince(c: Campaign) {
  const g = useText().t.going
  const may = usePermission()
  const near = useRelativeTime()
  const used = useWasUsed(c)
  const log = useQuery({ ...audit.page({ resource: c.id, cursor: '' }), enabled: may('audit', 'own') }).data
  const isWhole = may('audit') && log !== undefined && !log.has_more
  /** Returns 0 for a limit set at creation. The log is newest first. */
  const setAt = (l: Limit): number | undefined => {
    const found = log?.data.find((a) => a.changes.some((one) => one.field === 'draft' || (one.field === fieldOf(l) && one.before === undefined)))
    if (!found) return isWhole ? 0 : undefined
    const { branch_id: own, ...ofEach } = l
    if (own && found.changes.some((one) => one.field === fieldOf(ofEach) && one.before !== undefined)) return setAt(ofEach) // it replaced the per-store default
    return found.event === 'campaign.updated' ? Date.parse(found.created_at) : 0
  }
  return (l: Usage, branch = webShop) => {
    const fromFirstDay = l.scope === 'per_campaign' && !l.period && !l.order_amount
    if (!used || fromFirstDay || !c.updated_at || Date.parse(c.updated_at) <= periodBegin(l)) return ''
    // A store's own budget continues the per-store default's counter.
    const times = (c.limits ?? []).filter((one) => one.scope === l.scope && one.period === l.period && measureOf(one) === measureOf(l) && (one.branch_id ?? branch) === branch).map(setAt)
    const known = times.filter((at) => at !== undefined)
    if (known.length === 0 || known.length < times.length) return g.countsSinceSet
    const since = Math.min(...known)
    return since > periodBegin(l) ? g.countsSince(near.moment(since)) : ''
  }
}
