import { useEffect } from 'react'

/** A displayed code may be redeemed at any moment. */
const pollInterval = 3000
/** Fast polling stops after this long. */
const atTheTill = 300_000
const later = 30_000

/** Refreshes on return to the page, periodically, and frequently while a code is displayed. */
export function useRefresh(place: string, entered: boolean, refresh: () => Promise<void>) {
  useEffect(() => {
    if (!entered || place === 'you') return undefined
    let [since, over, fetching, soon] = [Date.now(), false, false, 0]
    const wait = () => {
      if (!over) soon = setTimeout(() => void look(), place !== '' && Date.now() - since < atTheTill ? pollInterval : later)
    }
    const look = async () => {
      clearTimeout(soon)
      if (document.hidden || fetching) return
      fetching = true
      await refresh()
      fetching = false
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
