// The Admin API of api.ts. The documents are plain text: typed ones would tie the package to the schema of one shop.
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { api } from '@vendure/dashboard'

export interface OfOrder { orderId: string | null; orderCode: string }
interface Count { sent: number; failed: number; done: boolean }

const REFRESH_MILLIS = 5000

function useApiQuery<T>(query: string, refetchInterval: number | false = REFRESH_MILLIS) {
  const queryFn = async () => (await api.query<{ answer: T }>(`{ answer: ${query} }`)).answer
  return useQuery({ queryKey: ['scrip', query], queryFn, refetchInterval, retry: false })
}

function useAction<V extends Record<string, string>>(mutation: string) {
  const queries = useQueryClient()
  return useMutation({ mutationFn: (variables: V) => api.mutate(mutation, variables), onSettled: () => queries.invalidateQueries({ queryKey: ['scrip'] }) })
}

export const useConnection = () => useApiQuery<{
  ok: boolean
  url: string | null
  consoleUrl: string | null
  millis: number | null
  project: { name: string; currency: string } | null
  findings: { level: string; key: string; text: string }[]
}>('scripConnection { ok url consoleUrl millis project { name currency } findings { level key text } }', false)

export const useOutbox = (skip: number) => useApiQuery<{
  waiting: number
  totalProblems: number
  problems: (OfOrder & { waiting: boolean; problem: string })[]
}>(`scripOutbox(skip: ${skip}) { waiting totalProblems problems { orderId orderCode waiting problem } }`)

export const useSales = () => useApiQuery<{
  totalItems: number
  items: (OfOrder & { id: string; code: string; amount: number; currency: string; message: string })[]
}>('scripSoldBeyondLimit { totalItems items { id orderId orderCode code amount currency message } }')

export const useProgress = () => useApiQuery<{ done: boolean; problem: string | null; customers: Count; products: Count; orders: Count }>(
  'scripBroughtAlong { done problem customers { sent failed done } products { sent failed done } orders { sent failed done } }',
)

export const useRetry = () => useAction<{ orderCode: string }>('mutation ($orderCode: String!) { retryScripOrder(orderCode: $orderCode) }')
export const useBringAlong = () => useAction<Record<string, never>>('mutation { bringAlongToScrip { done } }')
