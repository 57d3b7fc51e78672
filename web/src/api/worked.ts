import { useQueryClient } from '@tanstack/react-query'
import { useEffect, useState } from 'react'

/** Whether the last change that was asked for has been made. */
export function useWorked() {
  const changes = useQueryClient().getMutationCache()
  const [worked, setWorked] = useState(false)
  useEffect(() => changes.subscribe((event) => {
    if (event.type === 'updated' && event.mutation.meta?.outdates.length) setWorked(event.mutation.state.status === 'success')
  }), [changes])
  return worked
}
