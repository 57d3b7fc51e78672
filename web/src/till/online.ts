import { useSyncExternalStore } from 'react'

function onChange(changed: () => void) {
  addEventListener('online', changed)
  addEventListener('offline', changed)
  return () => {
    removeEventListener('online', changed)
    removeEventListener('offline', changed)
  }
}

/** Whether the device has a network. That the server answers, only a request shows. */
export const useOnline = () => useSyncExternalStore(onChange, () => navigator.onLine)
