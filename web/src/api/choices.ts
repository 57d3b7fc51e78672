import { useDebouncedValue } from '@mantine/hooks'
import { keepPreviousData, useInfiniteQuery } from '@tanstack/react-query'
import { useState } from 'react'
import type { Key } from './mutation'

export const choicesPerPage = 25
const debounceMillis = 200

/** A searchable list on the server. The first page has an empty cursor, and the last has no next. */
export type Source<Item> = {
  key: Key
  read: (search: string, cursor: string, signal: AbortSignal) => Promise<{ items: Item[]; next: string | undefined }>
}

export type Choices<Item> = {
  /** The items of all loaded pages. */
  items: Item[]
  search: string
  setSearch: (text: string) => void
  /** False while items are missing or belong to an earlier search. */
  isCurrent: boolean
  hasMore: boolean
  loadMore: () => void
  error: Error | null
  retry: () => void
}

/** Searches and pages a source for a picker. */
export function useChoices<Item>(source: Source<Item>): Choices<Item> {
  const [search, setSearch] = useState('')
  const [debounced] = useDebouncedValue(search, debounceMillis)
  const sent = search && debounced

  const query = useInfiniteQuery({
    queryKey: [...source.key, 'choices', sent] as Key,
    queryFn: ({ pageParam, signal }) => source.read(sent, pageParam, signal),
    initialPageParam: '',
    getNextPageParam: (page) => page.next,
    placeholderData: keepPreviousData,
  })

  const isCurrent = sent === search && query.data !== undefined && !query.isPlaceholderData
  const canLoadMore = isCurrent && query.hasNextPage && !query.isFetching && !query.error

  return {
    items: query.data?.pages.flatMap((page) => page.items) ?? [],
    search,
    setSearch,
    isCurrent,
    hasMore: query.data?.pages.at(-1)?.next !== undefined,
    loadMore: () => void (canLoadMore && query.fetchNextPage({ cancelRefetch: false })),
    error: query.error,
    retry: () => void query.refetch(),
  }
}
