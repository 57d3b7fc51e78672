import Medusa from '@medusajs/js-sdk'
import { toast } from '@medusajs/ui'
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'

// Defined by the shop's admin build.
declare const __BACKEND_URL__: string | undefined
declare const __AUTH_TYPE__: 'session' | 'jwt' | undefined
declare const __JWT_TOKEN_STORAGE_KEY__: string | undefined

export const sdk = new Medusa({
  baseUrl: __BACKEND_URL__ || '/',
  auth: { type: __AUTH_TYPE__ || 'session', jwtTokenStorageKey: __JWT_TOKEN_STORAGE_KEY__ || undefined },
})

const refreshMillis = 10_000

export function useScrip<T>(path: string) {
  return useQuery({ queryKey: ['scrip', path], queryFn: () => sdk.client.fetch<T>(`/admin/scrip${path}`), refetchInterval: refreshMillis, staleTime: 0, retry: false })
}

export function useAction(path: string) {
  const queries = useQueryClient()
  return useMutation({
    mutationFn: () => sdk.client.fetch(`/admin/scrip${path}`, { method: 'POST' }),
    onSuccess: () => queries.invalidateQueries({ queryKey: ['scrip'] }),
    onError: (error) => void toast.error(error.message),
  })
}

export function money(amount: number, currency: string): string {
  return new Intl.NumberFormat(undefined, { style: 'currency', currency }).format(amount)
}
