import { useLayoutEffect, useRef, useSyncExternalStore } from 'react'

// What is shown is in the address, behind the page's own folder. Codes are there by their ids.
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

/** The first page as she left it. */
export const left = { scrolled: 0, unfolded: false, unfold: (open: boolean) => { left.unfolded = open } }

/** She comes back to where she was on the first page. Who does not see the page hears the link that she had followed, or else the heading. */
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

/** The page to which she goes finds what is handed over in history.state. */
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
