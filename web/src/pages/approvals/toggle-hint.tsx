import { useQuery } from '@tanstack/react-query'
import * as approvals from '../../api/approvals'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { usePeople } from './describe'

/** Replaces the enable or disable button for users without permission. */
export function ToggleHint({ off }: { off: boolean }) {
  const { t } = useText()
  const may = usePermission()
  const people = usePeople()
  const named = useQuery({ ...approvals.all, enabled: may('offers') }).data?.deciders.filter((approver) => approver.name) ?? []
  return <span className="dim">{off ? t.rq.adminsSwitchOn : t.rq.adminsSwitchOff} {named.length > 0 && t.rq.askThem(people.oneOf(named))}</span>
}
