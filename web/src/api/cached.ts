import type { FetchQueryOptions } from '@tanstack/react-query'
import type { Key } from './mutation'
import { queries } from './queries'

/** Returns the displayed data, waiting for it if it is still loading, so that exports match the page. */
export const readCached = <Data>(read: FetchQueryOptions<Data, Error, Data, Key>) => queries.ensureQueryData(read)

/** Refetches the data, which also updates the page. */
export const readFresh = <Data>(read: FetchQueryOptions<Data, Error, Data, Key>) => queries.fetchQuery(read)
