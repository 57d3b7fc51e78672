import { useEffect, useState, useSyncExternalStore } from 'react'
import { api } from '../api/client'

function onChange(changed: () => void) {
  addEventListener('online', changed)
  addEventListener('offline', changed)
  return () => {
    removeEventListener('online', changed)
    removeEventListener('offline', changed)
  }
}

/** Reports network connectivity, which does not imply that the server is reachable. */
export const useOnline = () => useSyncExternalStore(onChange, () => navigator.onLine)

/** Whether the last request reached the server. */
export function useAnswered() {
  const [reachable, setReachable] = useState(true)
  useEffect(() => {
    const hope = () => setReachable(true)
    const watch = { onResponse: hope, onError: ({ error }: { error: unknown }) => setReachable((was) => was && error instanceof DOMException && error.name === 'AbortError') }
    api.use(watch)
    addEventListener('online', hope)
    return () => {
      api.eject(watch)
      removeEventListener('online', hope)
    }
  }, [])
  return reachable
}
