import { useQueryClient } from '@tanstack/react-query'
import { useEffect, useState } from 'react'

/** Returns the announcement for the latest mutation once it succeeds, defaulting to plain. */
export function useAnnouncement(plain: string) {
  const changes = useQueryClient().getMutationCache()
  const [worked, setWorked] = useState('')
  useEffect(() => changes.subscribe((event) => {
    if (event.type !== 'updated' || !event.mutation.meta?.outdates.length) return
    const { meta, state } = event.mutation
    setWorked(state.status === 'success' ? (meta.says?.(state.data) ?? plain) : '')
  }), [changes, plain])
  return worked
}
