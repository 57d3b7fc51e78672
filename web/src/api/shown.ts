import type { FetchQueryOptions } from '@tanstack/react-query'
import type { Key } from './change'
import { queries } from './queries'

/** What a page shows of a read, or is about to show. A file that is asked for before the figures are there waits for them. */
export const shown = <Data>(read: FetchQueryOptions<Data, Error, Data, Key>) => queries.ensureQueryData(read)

/** The same, read anew: the page follows. */
export const shownAnew = <Data>(read: FetchQueryOptions<Data, Error, Data, Key>) => queries.fetchQuery(read)
