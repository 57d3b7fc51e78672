import { useQueries, useQueryClient, type UseQueryOptions } from '@tanstack/react-query'
import { useEffect, useState } from 'react'
import type { Key } from './mutation'

export type Found<Data> = { data: Data | undefined; isPending: boolean; error: Error | null }

/**
 * Returns a function that reads objects by ID. It loads the IDs that it is called with during a
 * render, so formatters need not list them in advance. Later calls only read the cache.
 */
export function useLookup<Data>(
  queryOf: (id: string) => UseQueryOptions<Data, Error, Data, Key>,
): (id: string) => Found<Data> {
  const cache = useQueryClient()
  const [loaded, setLoaded] = useState<string[]>([])
  const results = useQueries({ queries: loaded.map(queryOf) })

  const requested = new Set<string>()
  const loadRequested = () => {
    if ([...requested].some((id) => !loaded.includes(id))) setLoaded([...requested])
  }
  useEffect(() => loadRequested())

  return (id) => {
    requested.add(id)

    const result = results[loaded.indexOf(id)]
    if (result) return { data: result.data, isPending: result.isPending, error: result.error }

    const data = cache.getQueryData<Data>(queryOf(id).queryKey)

    return { data, isPending: data === undefined, error: null }
  }
}
