import { useSyncExternalStore } from 'react'

// What is shown is in the address, behind the page's own folder. Codes are there by their ids.
const base = new URL(document.baseURI).pathname
const moved = 'scrip-moved'
const read = () => decodeURIComponent(location.pathname.slice(base.length))

export function usePlace(): string {
  return useSyncExternalStore((changed) => {
    addEventListener('popstate', changed)
    addEventListener(moved, changed)
    return () => {
      removeEventListener('popstate', changed)
      removeEventListener(moved, changed)
    }
  }, read)
}

/** The page to which she goes finds what is handed over in history.state. */
export function go(place: string, handed?: 'added') {
  history.pushState(handed ?? null, '', base + place)
  dispatchEvent(new Event(moved))
  scrollTo(0, 0)
}

/** The attributes of a link within the page. */
export const to = (place: string) => ({
  href: base + place,
  onClick: (e: { preventDefault: () => void; metaKey: boolean; ctrlKey: boolean }) => {
    if (e.metaKey || e.ctrlKey) return
    e.preventDefault()
    go(place)
  },
})
