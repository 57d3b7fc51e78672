import { MutationCache, QueryCache, QueryClient } from '@tanstack/react-query'
import { RequestError } from './client'
import type { Key } from './mutation'
import * as projects from './projects'
import * as session from './session'

/** The query cache. Requests are retried only if the server is unavailable. */
export const queries: QueryClient = new QueryClient({
  queryCache: new QueryCache({ onError: ended }),
  mutationCache: new MutationCache({
    onMutate: (variables, { meta }) => (meta?.outdates.length && hasDate(variables) ? inPresentZone() : undefined),
    onError: ended,
    onSuccess: async (response, _asked, _result, { meta }) => {
      if (!meta) return
      if (meta.becomes) queries.setQueryData(meta.becomes, response)
      const read = Promise.all(meta.outdates.map(invalidate))
      if (!meta.first) await read
    },
  }),
  defaultOptions: { queries: { retry: (n, e) => n < 2 && (!(e instanceof RequestError) || e.status === 0 || e.status === 503) } },
})

/**
 * Refetches queries after a change. TanStack Query reuses a first load that is in flight, although
 * its response may predate the change, so those queries are fetched once more.
 */
async function invalidate(queryKey: Key): Promise<void> {
  const inFlight = queries.getQueryCache().findAll({ queryKey, fetchStatus: 'fetching' })
  const firstLoads = inFlight.filter((query) => query.state.data === undefined)

  await queries.invalidateQueries({ queryKey })
  await queries.invalidateQueries({ predicate: (query) => firstLoads.includes(query) })
}

const hasDate = (variables: unknown) => /"\d{4}-\d\d-\d\d["T]/.test(JSON.stringify(variables ?? null))

/**
 * Dates are entered in the project's time zone. If that has just changed, this refreshes the page
 * and aborts the save.
 */
async function inPresentZone() {
  const shown = queries.getQueryData(projects.current.queryKey)
  if (!shown) return
  const present = await queries.fetchQuery({ ...projects.current, staleTime: 0, retry: false })
  if (present.time_zone !== shown.time_zone) throw new RequestError({ code: 409, key: 'time_zone_changed', message: '', outcome: 'not_done' }, 409)
}

/** Shows the sign-in page when the session has expired. */
function ended(error: unknown) {
  const { queryKey } = session.current
  if (error instanceof RequestError && error.status === 401 && queries.getQueryState(queryKey)?.status === 'success') void queries.invalidateQueries({ queryKey })
}
