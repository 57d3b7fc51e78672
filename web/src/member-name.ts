import { useQuery } from '@tanstack/react-query'
import * as team from './api/team'
import { usePermission, useSession } from './session'

/** The name of a member of the team by her id or address, as far as the viewer knows the team. */
export function useMemberName() {
  const { member } = useSession()
  const others = useQuery({ ...team.all, enabled: usePermission()('access'), staleTime: 60_000 }).data?.data ?? []
  return (known: string | undefined) => [member, ...others].find((m) => m.id === known || m.email === known)?.name
}
