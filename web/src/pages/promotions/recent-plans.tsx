import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import * as approvals from '../../api/approvals'
import * as plans from '../../api/promotion-plans'
import { Failed } from '../../parts'
import { useText } from '../../text'

/** Links to the plans that await approval, and to the newest that were applied. */
export function RecentPlans() {
  const { t } = useText()
  const text = t.promotionPlan
  const { data: applied = [], error, refetch } = useQuery(plans.recent)
  const requests = useQuery(approvals.all).data?.data ?? []

  const waiting = requests.filter((r) => r.about.type === 'promotion_plan' && r.status === 'waiting')
  const links = [
    ...waiting.map((r) => ({ id: r.about.id ?? '', label: text.waiting(plans.nameIn(r) || text.subject) })),
    ...applied.map((job) => ({
      id: job.id,
      label: job.undone_at ? `${job.file?.name} (${t.j.undone})` : job.file?.name,
    })),
  ]

  if (error) return <Failed error={error} again={() => void refetch()} />
  if (links.length === 0) return null

  return (
    <nav className="plan-links" aria-label={text.recent}>
      <b>{text.recent}</b>
      {links.map(({ id, label }) => (
        <Link key={id} to="/promotions/plans/$id" params={{ id }}>
          {label}
        </Link>
      ))}
    </nav>
  )
}
