import { useEffect, useRef, useState, type KeyboardEvent } from 'react'

/**
 * Reports whether the user is still typing, to defer errors on input such as "7,". Spread ends on
 * the field to detect blur and submit.
 */
export function useIsTyping(text: unknown) {
  const [ended, setEnded] = useState(text)
  const done = () => setEnded(text)
  const ends = {
    // An error shifts the layout, which would lose a click in progress.
    onBlur: () => (document.querySelector('button:active') ? addEventListener('mouseup', done, { once: true }) : done()),
    onKeyDown: (e: KeyboardEvent) => e.key === 'Enter' && done(),
  }
  return [ended !== text, ends] as const
}

/** The idle time in milliseconds that ends typing: longer than between digits, but short enough for a register. */
const pause = 800

/** Reports whether text has been unchanged for a pause, so that hints skip partial input. */
export function useIsIdle(text: string) {
  const [rested, setRested] = useState(text)
  useEffect(() => {
    const soon = setTimeout(() => setRested(text), pause)
    return () => clearTimeout(soon)
  }, [text])
  return rested === text
}

/** Delays a request until a pause or a call to end. Only the latest waiter proceeds. */
export function useTyping() {
  const [typing, setTyping] = useState(false)
  const waiting = useRef<{ timer: number; goOn: () => void }>(undefined)
  const end = () => {
    clearTimeout(waiting.current?.timer)
    waiting.current?.goOn()
    waiting.current = undefined
    setTyping(false)
  }
  const over = () => new Promise<void>((goOn) => {
    clearTimeout(waiting.current?.timer)
    waiting.current = { timer: window.setTimeout(end, pause), goOn }
    setTyping(true)
  })
  return { typing, over, end }
}
