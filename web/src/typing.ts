import { useEffect, useRef, useState, type KeyboardEvent } from 'react'

/** Whether somebody is still typing a text: "7," is on the way to "7,50", so an error waits. The field gets ends, which tell when it is left or its form is sent. */
export function useIsTyping(text: unknown) {
  const [ended, setEnded] = useState(text)
  const done = () => setEnded(text)
  const ends = {
    // An error moves what stands below it, and a button that moves while it is held down is not pressed.
    onBlur: () => (document.querySelector('button:active') ? addEventListener('mouseup', done, { once: true }) : done()),
    onKeyDown: (e: KeyboardEvent) => e.key === 'Enter' && done(),
  }
  return [ended !== text, ends] as const
}

/** Who presses no key for so many milliseconds has typed her amount: longer than between two digits, and short enough for a queue at a till. */
const pause = 800

/** Whether a text has stood for a pause. A hint waits for it: 5 is on the way to 5000, and nobody has asked what it is enough for. */
export function useIsIdle(text: string) {
  const [rested, setRested] = useState(text)
  useEffect(() => {
    const soon = setTimeout(() => setRested(text), pause)
    return () => clearTimeout(soon)
  }, [text])
  return rested === text
}

/** Has a question wait until the typing is over: by a pause, or by end. Of several that wait only the last one goes on. */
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
