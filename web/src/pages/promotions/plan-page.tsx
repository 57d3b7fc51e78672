import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { Link, useNavigate, useParams, useSearch } from '@tanstack/react-router'
import * as approvals from '../../api/approvals'
import * as jobs from '../../api/jobs'
import * as plans from '../../api/promotion-plans'
import { ActionButton } from '../../confirm'
import { useFormat } from '../../format'
import { Failed, Note, PageHead } from '../../parts'
import { useServerMessage } from '../../server-message'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { Decision } from '../approvals/approvals'
import { JobState } from '../jobs/job'
import { PlanPreview } from './plan-preview'

/** Loads a plan by its ID or its job's, with its newest approval request. A job outlasts its plan. */
function usePlan(id: string) {
  const requests = useQuery({ ...approvals.all, staleTime: 0 })
  const request = requests.data?.data.find((r) => r.about.id === id || r.result_id === id)

  const stored = useQuery(plans.stored(request?.result_id ?? id))

  const jobId = id.startsWith('plan_') ? (request?.result_id ?? stored.data?.async_action_id) : id
  const job = useQuery({ ...jobs.one(jobId ?? ''), enabled: jobId !== undefined })

  return { request, plan: stored.data, job: job.data, failed: [stored, job, requests].find((query) => query.error) }
}

/** A plan's approval, results, prices, changes and undo. */
export function PlanPage() {
  const { t } = useText()
  const text = t.promotionPlan
  const f = useFormat()
  const may = usePermission()
  const translate = useServerMessage()

  const { id } = useParams({ from: '/in/promotions/plans/$id' })
  const { undoes } = useSearch({ from: '/in/promotions/plans/$id' })
  const { request, plan, job, failed } = usePlan(id)

  const untitled = { file: text.subject, bulk: text.bulk.title, undo: text.undoTitle }[plan?.origin ?? 'file']

  return (
    <div key={id}>
      <PageHead
        crumb={<Link to="/promotions">{t.promotions}</Link>}
        title={plan?.name ?? job?.file?.name ?? untitled}
        state={job && <JobState job={job} />}
        lead={job && text.appliedAt(f.time(job.created_at))}
      >
        <Button variant="default" component={Link} to="/promotions">
          {text.toPromotions}
        </Button>
        {job?.can_undo && may('offers', 'change') && <Undo jobId={job.id} />}
      </PageHead>
      <div className="plan" aria-busy={plan === undefined && !failed}>
        {failed && <Failed error={failed.error} again={() => void failed.refetch()} />}
        {undoes && (
          <p>
            <Link to="/promotions/plans/$id" params={{ id: undoes }}>
              {t.j.undoes}
            </Link>
          </p>
        )}
        {job?.result?.message && (
          <Note tone={job.status === 'FAILED' ? 'bad' : 'plain'}>{translate(job.result.message)}</Note>
        )}
        {request && plan !== undefined && <Decision request={request} />}
        {plan === null && <Note>{job?.result?.requested_count === 0 ? text.noChanges : text.discarded}</Note>}
        {plan && <PlanPreview plan={plan} />}
      </div>
    </div>
  )
}

function Undo({ jobId }: { jobId: string }) {
  const { t } = useText()
  const navigate = useNavigate()

  const open = (undo: { async_action_id: string }) =>
    navigate({ to: '/promotions/plans/$id', params: { id: undo.async_action_id }, search: { undoes: jobId } })

  return <ActionButton label={t.j.undo} question={t.promotionPlan.confirmUndo} change={plans.undo(jobId)} then={open} />
}
