import { useNavigate, useSearch } from '@tanstack/react-router'

/**
 * The page of a list that is one part of a page of the console, and the way to another. It is in the address under a name of its own:
 * Back and a reload show it again, and the other lists stay where they are.
 */
export function useListPage(name: 'cursor' | 'life' | 'statement') {
  const cursor = useSearch({ strict: false })[name] ?? ''
  const navigate = useNavigate()
  const go = (next: string) => void navigate({ to: '.', search: (place: object) => ({ ...place, [name]: next || undefined }), resetScroll: false })
  return [cursor, go] as const
}
