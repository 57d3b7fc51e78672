import { queryOptions } from '@tanstack/react-query'
import { api, unwrap } from './client'
import { change, readOnly } from './mutation'

/** Whether the project is the sample shop. Polled while its flash sale runs. */
export const status = queryOptions({
  queryKey: ['campaigns', 'demo'],
  queryFn: ({ signal }) => unwrap(api.GET('/v1/demo', { signal })),
  refetchInterval: (query) => (query.state.data?.running ? 1000 : false),
})

export const startSale = change(() => unwrap(api.POST('/v1/demo/flash-sale')), 'campaigns')

export const portalLink = (customerId: string) => readOnly(() => unwrap(api.POST('/v1/customers/{customerId}/portal-link', { params: { path: { customerId } }, body: { ttl: 300 } })))
