// Validations that a node may serve from its local state, without a quorum.

import { noResponse, type Transport } from './http'
import { type Request, succeeded } from './wire'

const staleQuery = '?consistency=stale'

export function allowStale(request: Request): Request {
  return { ...request, path: request.path + staleQuery }
}

/**
 * Repeats a stale request as a consistent one if the response is too old or the transport reports no age. Both share one timeout,
 * and the circuit breaker counts them as one request.
 */
export function withMaxAge(transport: Transport, maxAgeMs: number): Transport {
  return async (request, timeoutMs) => {
    const began = performance.now()
    const response = await transport(request, timeoutMs)
    if (!request.path.endsWith(staleQuery) || !succeeded(response)) return response
    if (response.dataAgeMs !== undefined && response.dataAgeMs <= maxAgeMs) return response

    const millisLeft = timeoutMs - (performance.now() - began)
    if (millisLeft < 1) return noResponse('Request skipped: the timeout is used up.', true)

    return transport({ ...request, path: request.path.slice(0, -staleQuery.length) }, millisLeft)
  }
}
