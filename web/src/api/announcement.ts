import { useQueryClient } from '@tanstack/react-query'
import { useEffect, useState } from 'react'

/** What to say of the last change that was asked for, once it is made: its own words, or the plain ones. */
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
