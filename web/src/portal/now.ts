import { useEffect, useState } from 'react'
import type { Snapshot } from './session'
import { nextChange } from './sorted'

/** A new day is noticed within so long. */
const longest = 60_000

/** The server's time, which a phone may not have. The page is drawn anew when something begins or ends, also without network. */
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
