import { useEffect, useRef, useState, type KeyboardEvent } from 'react'
import { firstOfDay, isDay } from './days'

/** The keys that write in a field for a day. Others may open the browser's calendar, whose choice counts at once. */
const writes = (e: KeyboardEvent) => !e.altKey && /^(\d|ArrowUp|ArrowDown|Backspace|Delete)$/.test(e.key)

/** Whether a key leaves nothing to type: an arrow goes to the next day, and the fourth digit of the year is the last of the field. */
const finishes = (key: string, was: string, now: string) => isDay(now) && (key.startsWith('Arrow') || (was.startsWith('0') && firstOfDay() !== 'year'))

/** Leaves a field, which takes its day, and goes to its first part: a day that is refused and typed again would go into the year. */
function refocus(field: HTMLInputElement) {
  field.blur()
  field.focus()
}

/**
 * What an <input type="date"> needs, and whether somebody has left half a date in it. While 2026 is
 * typed, a browser gives the years 2, 20 and 202, and a value that comes back in between begins the year
 * anew. So the day is taken with Tab or Enter, or when the field is left, and half a date is none.
 *
 * A field above figures has onMidway, which tells while a day is being typed: the 1st is on the way to the 15th, and
 * has no figures. Its day is taken with the key that finishes it, and not with Tab, which may lead to its next part.
 * again says that another day was taken since the field was entered.
 */
export function useDayField(value: string, take: (day: string, again: boolean) => void, onMidway?: (midway: boolean) => void) {
  const [text, setText] = useState(value)
  const [half, setHalf] = useState(false)
  const [before, setBefore] = useState(value)
  const [inside, setInside] = useState(false)
  const [midway, setMidway] = useState(false)
  const [rewritten, setRewritten] = useState(false)
  const writing = useRef('') // the key
  const again = useRef(false)
  const whole = (text: string) => (isDay(text) ? text : '')
  if (value !== before) { // the page has another day; not if it is what was typed here
    setBefore(value)
    if (value !== whole(text) && !inside) {
      setText(value)
      setHalf(false)
    }
  }
  const tell = (now: boolean) => {
    setMidway(now)
    onMidway?.(now)
  }
  const give = (field: HTMLInputElement) => {
    const day = whole(field.value)
    setHalf(!day && (field.value !== '' || field.validity.badInput))
    tell(false)
    setRewritten(false)
    if (day === value) return
    take(day, again.current)
    again.current ||= day !== ''
  }
  // A reload leaves no field, and a form that keeps its answers would have the day before.
  useEffect(() => {
    if (!inside || onMidway || !isDay(text) || text === value) return
    const last = () => take(text, again.current)
    addEventListener('pagehide', last)
    return () => removeEventListener('pagehide', last)
  })
  const field = {
    type: 'date',
    value: text,
    onChange: (e: { currentTarget: HTMLInputElement }) => {
      const now = e.currentTarget.value
      setText(now)
      setRewritten(true)
      if (isDay(now)) setHalf(false)
      if (!writing.current || (onMidway && finishes(writing.current, text, now))) give(e.currentTarget)
      else if (onMidway) tell(true)
    },
    onKeyDown: (e: KeyboardEvent<HTMLInputElement>) => {
      const typed = writing.current !== ''
      writing.current = writes(e) ? e.key : ''
      if (e.key === 'Enter' && typed) refocus(e.currentTarget)
      else if (e.key === 'Enter' || (e.key === 'Tab' && !onMidway && isDay(e.currentTarget.value))) give(e.currentTarget) // Tab may lead to the calendar of the same field
    },
    onFocus: () => setInside(true),
    onPointerDown: () => {
      writing.current = ''
    },
    onBlur: (e: { currentTarget: HTMLInputElement }) => {
      writing.current = ''
      setInside(false)
      give(e.currentTarget)
      again.current = false
    },
  } as const
  return { field, half, midway, /** Something was typed into it, which the page has not got yet. */ rewritten: rewritten || (isDay(text) && text !== value) }
}
