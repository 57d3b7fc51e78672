import { useQuery } from '@tanstack/react-query'
import * as branches from '../../api/branches'
import { dayOf } from '../../days'
import { useFormat } from '../../format'
import { Failed } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'

/**
 * The store and register of an entry. Names come from the daily totals, since finance users cannot
 * list registers.
 */
export function RedemptionLocation({ branch, till, at }: { branch: string; till: string | undefined; at: string }) {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const all = useQuery(branches.all)
  const day = useQuery({ ...branches.day(dayOf(Date.parse(at), f.zone)), enabled: Boolean(till) && may('liability') })
  const failed = [all, day].find((q) => q.error)
  const names = [all.data?.find((b) => b.id === branch)?.name, till && day.data?.tills.find((row) => row.till_id === till)?.till].filter(Boolean)
  return <div><dt>{names.length > 1 ? t.trace.branchAndTill : t.trace.branch}</dt><dd>{failed ? <Failed error={failed.error} again={() => void failed.refetch()} /> : names.join(' · ')}</dd></div>
}
