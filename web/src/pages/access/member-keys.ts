import { useQueries, useQuery } from '@tanstack/react-query'
import type { Member } from '../../api/client'
import * as keys from '../../api/keys'
import * as projects from '../../api/projects'
import { useText } from '../../text'

/**
 * Describes the API keys that a member created in any project. They outlive the membership, since a
 * checkout may use them.
 */
export function useKeysOf() {
  const { t, locale } = useText()
  const all = useQuery(projects.all)
  const locations = all.data?.data ?? []
  const lists = useQueries({ queries: locations.map((p) => keys.of(p.id)) })
  return (m: Member) => {
    if (!all.data || lists.some((list) => !list.data)) return t.keysMayStay
    const names = locations.flatMap((p, i) => (lists[i]?.data?.data ?? []).filter((k) => k.maker_id === m.id && !keys.isExpired(k)).map((k) => `${t.going.quoted(k.name || k.app_id)}${locations.length > 1 ? ` (${p.name})` : ''}`))
    return names.length > 0 ? t.keysStay(names.length, new Intl.ListFormat(locale).format(names)) : ''
  }
}
