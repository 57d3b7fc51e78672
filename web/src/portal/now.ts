import { useEffect, useState } from 'react'
import type { Snapshot } from './session'
import { nextChange } from './sorted'

/** The maximum delay in noticing a new day. */
const longest = 60_000

/**
 * Returns server time, since the device's clock may be wrong. Rerenders at each start or
 * expiration, even offline.
 */
export function useNow(known: Snapshot | undefined): number {
  const [, setTurn] = useState(0)
  const now = Date.now() + (known?.ahead ?? 0)
  const wait = known ? Math.min(nextChange(known.wallet, now) - now, longest) : longest
  useEffect(() => {
    const timer = setTimeout(() => setTurn((turn) => turn + 1), wait)
    return () => clearTimeout(timer)
  })
  return now
}
