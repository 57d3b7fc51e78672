import { useLayoutEffect, useRef, useSyncExternalStore } from 'react'

// The route is the path below the base URL. Codes appear by ID.
const base = new URL(document.baseURI).pathname
const moved = 'scrip-moved'
const read = () => decodeURIComponent(location.pathname.slice(base.length))

export function useRoute(): string {
  return useSyncExternalStore((changed) => {
    addEventListener('popstate', changed)
    addEventListener(moved, changed)
    return () => {
      removeEventListener('popstate', changed)
      removeEventListener(moved, changed)
    }
  }, read)
}

/** The home page's saved view state. */
export const left = { scrolled: 0, unfolded: false, unfold: (open: boolean) => { left.unfolded = open } }

/** Restores the home page's scroll position, and focuses the followed link or the heading. */
export function useScrollAndFocus(place: string) {
  const was = useRef(place)
  useLayoutEffect(() => {
    const from = was.current
    was.current = place
    if (from === place) return
    document.querySelector('h1')?.focus({ preventScroll: true })
    if (place !== '') return
    scrollTo(0, left.scrolled)
    const isSeen = ({ top, bottom }: DOMRect) => bottom > 0 && top < innerHeight
    Array.from(document.links).find((a) => a.pathname === base + from && isSeen(a.getBoundingClientRect()))?.focus({ preventScroll: true })
  }, [place])
}

/** Navigates, passing handed in history.state. */
export function go(place: string, handed?: 'added') {
  if (read() === '') left.scrolled = scrollY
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
