import type { FetchQueryOptions } from '@tanstack/react-query'
import type { Key } from './mutation'
import { queries } from './queries'

/** What a page shows of a read, or is about to show. A file that is asked for before the figures are there waits for them. */
export const readCached = <Data>(read: FetchQueryOptions<Data, Error, Data, Key>) => queries.ensureQueryData(read)

/** The same, read anew: the page follows. */
export const readFresh = <Data>(read: FetchQueryOptions<Data, Error, Data, Key>) => queries.fetchQuery(read)
