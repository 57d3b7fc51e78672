import { useQuery } from '@tanstack/react-query'
import type { Approval } from '../../api/approvals'
import { preflight } from '../../api/campaigns'
import { Failed } from '../../parts'
import { StackingWarning } from '../offers/preflight'
import { changeOf, starts } from './describe'

/** Shows the approver the wizard's stacking warning when a campaign starts, starts earlier or stops being exclusive. */
export function ApprovalStacking({ request: r }: { request: Approval }) {
  const [start, exclusive] = [changeOf(r, 'start_date'), changeOf(r, 'exclusive')]
  const changes = { ...(start && { start_date: typeof start.after === 'string' ? start.after : null }), ...(exclusive && { exclusive: exclusive.after === true }) }
  const enabled = r.about.type === 'campaign' && Boolean(r.about.id) && !changeOf(r, 'job') && !changeOf(r, 'tier') && (starts(r) || Boolean(start ?? exclusive))
  const { data, error, refetch } = useQuery({ ...preflight(r.about.id ?? '', { first: true, ...(!starts(r) && { changes }) }), enabled })
  if (error) return <Failed error={error} again={() => void refetch()} />
  return enabled && data && <StackingWarning carts={data.carts} />
}
