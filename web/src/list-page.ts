import { useNavigate, useSearch } from '@tanstack/react-router'

/**
 * Stores an embedded list's cursor in its own URL parameter, so it survives Back and reload without
 * affecting other lists.
 */
export function useListPage(name: 'cursor' | 'life' | 'statement') {
  const cursor = useSearch({ strict: false })[name] ?? ''
  const navigate = useNavigate()
  const go = (next: string) => void navigate({ to: '.', search: (place: object) => ({ ...place, [name]: next || undefined }), resetScroll: false })
  return [cursor, go] as const
}
