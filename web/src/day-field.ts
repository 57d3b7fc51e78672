import { useRef, useState, type KeyboardEvent } from 'react'
import { isDay } from './days'

/** The keys that write in a field for a day. Others may open the browser's calendar, whose choice counts at once. */
const writes = (e: KeyboardEvent) => !e.altKey && /^(\d|ArrowUp|ArrowDown|Backspace|Delete)$/.test(e.key)

/**
 * What an <input type="date"> needs, and whether somebody has left half a date in it. While 2026 is
 * typed, a browser gives the years 2, 20 and 202, and a value that comes back in between begins the year
 * anew. So the day is taken with Tab or Enter, or when the field is left, and half a date is none.
 *
 * With atOnce it is taken at each key, too: figures below the field are always of the day that it shows.
 * again says that a day was taken since the typing began, which nobody has meant.
 */
export function useDayField(value: string, take: (day: string, again: boolean) => void, atOnce = false) {
  const [text, setText] = useState(value)
  const [half, setHalf] = useState(false)
  const [before, setBefore] = useState(value)
  const [inside, setInside] = useState(false)
  const [midway, setMidway] = useState(false)
  const writing = useRef(false)
  const again = useRef(false)
  const whole = (text: string) => (isDay(text) ? text : '')
  if (value !== before) { // the page has another day; not if it is what was typed here
    setBefore(value)
    if (value !== whole(text) && !inside) {
      setText(value)
      setHalf(false)
    }
  }
  const give = (field: HTMLInputElement) => {
    const day = whole(field.value)
    setHalf(!day && (field.value !== '' || field.validity.badInput))
    setMidway(false)
    if (day !== value) take(day, again.current)
    again.current = false
  }
  const giveMidway = (day: string) => {
    setMidway(true)
    if (day || value || again.current) take(day, again.current)
    again.current ||= day !== ''
  }
  const field = {
    type: 'date',
    value: text,
    onChange: (e: { currentTarget: HTMLInputElement }) => {
      setText(e.currentTarget.value)
      if (isDay(e.currentTarget.value)) setHalf(false)
      if (!writing.current) give(e.currentTarget)
      else if (atOnce) giveMidway(whole(e.currentTarget.value))
    },
    onKeyDown: (e: KeyboardEvent<HTMLInputElement>) => {
      writing.current = writes(e)
      if (e.key === 'Enter' || (e.key === 'Tab' && isDay(e.currentTarget.value))) give(e.currentTarget) // Tab may lead to the calendar of the same field
    },
    onFocus: () => setInside(true),
    onPointerDown: () => {
      writing.current = false
    },
    onBlur: (e: { currentTarget: HTMLInputElement }) => {
      writing.current = false
      setInside(false)
      give(e.currentTarget)
    },
  } as const
  return { field, half, midway, /** Another day stands in it, which the page has not got yet. */ rewritten: isDay(text) && text !== value }
}
