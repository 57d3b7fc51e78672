import { useQuery } from '@tanstack/react-query'
import * as requests from '../../api/requests'
import { useMay } from '../../session'
import { useText } from '../../text'
import { usePeople } from './shown'

/** Stands in place of the switch of a code, for who may not use it. */
export function WhoSwitches({ off }: { off: boolean }) {
  const { t } = useText()
  const may = useMay()
  const people = usePeople()
  const named = useQuery({ ...requests.all, enabled: may('offers') }).data?.deciders.filter((one) => one.name) ?? []
  return <span className="dim">{off ? t.rq.adminsSwitchOn : t.rq.adminsSwitchOff} {named.length > 0 && t.rq.askThem(people.oneOf(named))}</span>
}
