import { useQuery } from '@tanstack/react-query'
import * as team from './api/team'
import { usePermission, useSession } from './session'

/** Resolves a team member's ID or email to a name, if the user may see it. */
export function useMemberName() {
  const { member } = useSession()
  const others = useQuery({ ...team.all, enabled: usePermission()('access'), staleTime: 60_000 }).data?.data ?? []
  return (known: string | undefined) => [member, ...others].find((m) => m.id === known || m.email === known)?.name
}
