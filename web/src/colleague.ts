import { useQuery } from '@tanstack/react-query'
import * as team from './api/team'
import { useMay, useSession } from './session'

/** The name of a member of the team by her id or address, as far as the viewer knows the team. */
export function useColleague() {
  const { member } = useSession()
  const others = useQuery({ ...team.all, enabled: useMay()('access'), staleTime: 60_000 }).data?.data ?? []
  return (known: string | undefined) => [member, ...others].find((m) => m.id === known || m.email === known)?.name
}
