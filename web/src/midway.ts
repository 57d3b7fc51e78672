import { useState, type KeyboardEvent } from 'react'

/** Whether somebody is still typing a text: "7," is on the way to "7,50", so an error waits. The field gets ends, which tell when it is left or its form is sent. */
export function useMidway(text: unknown) {
  const [ended, setEnded] = useState(text)
  const done = () => setEnded(text)
  const ends = {
    // An error moves what stands below it, and a button that moves while it is held down is not pressed.
    onBlur: () => (document.querySelector('button:active') ? addEventListener('mouseup', done, { once: true }) : done()),
    onKeyDown: (e: KeyboardEvent) => e.key === 'Enter' && done(),
  }
  return [ended !== text, ends] as const
}
