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

/** Stores a numbered list's search text and page in the URL. A new search returns to the first page. */
export function useListSearch() {
  const { q = '', page = 1 } = useSearch({ strict: false })
  const navigate = useNavigate()
  const update = (changes: object) => void navigate({ to: '.', search: (current: object) => ({ ...current, ...changes }) })

  return {
    search: q,
    page,
    setSearch: (text: string) => update({ q: text || undefined, page: undefined }),
    setPage: (next: number) => update({ page: next }),
  }
}
