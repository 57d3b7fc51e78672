import { useEffect } from 'react'

/** A code that is open may be paid with at any moment. */
const pollInterval = 3000
/** Nobody stands at a till for longer. After that the server is asked less often. */
const atTheTill = 300_000
const later = 30_000

/** Asks anew when she comes back to the page, now and then while it is open, and often while she shows a code. */
export function useRefresh(place: string, entered: boolean, refresh: () => Promise<void>) {
  useEffect(() => {
    if (!entered || place === 'you') return undefined
    let [since, over, asking, soon] = [Date.now(), false, false, 0]
    const wait = () => {
      if (!over) soon = setTimeout(() => void look(), place !== '' && Date.now() - since < atTheTill ? pollInterval : later)
    }
    const look = async () => {
      clearTimeout(soon)
      if (document.hidden || asking) return
      asking = true
      await refresh()
      asking = false
      wait()
    }
    const back = () => {
      since = Date.now()
      void look()
    }
    document.addEventListener('visibilitychange', back)
    if (place === '') wait()
    else void look()
    return () => {
      over = true
      clearTimeout(soon)
      document.removeEventListener('visibilitychange', back)
    }
  }, [place, entered, refresh])
}
