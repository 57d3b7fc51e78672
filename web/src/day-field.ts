import { useEffect, useRef, useState, type KeyboardEvent } from 'react'
import { firstOfDay, isDay } from './days'

/** Keys that edit a date field. Others may open the date picker, whose selection applies immediately. */
const writes = (e: KeyboardEvent) => !e.altKey && /^(\d|ArrowUp|ArrowDown|Backspace|Delete)$/.test(e.key)

/** Reports whether a key completes the date: an arrow key, or the year's fourth digit. */
const finishes = (key: string, was: string, now: string) => isDay(now) && (key.startsWith('Arrow') || (was.startsWith('0') && firstOfDay() !== 'year'))

/**
 * Commits the field and focuses its first segment, so that retyping a rejected date does not start
 * in the year.
 */
function refocus(field: HTMLInputElement) {
  field.blur()
  field.focus()
}

/**
 * Returns props for an <input type="date"> and reports incomplete input. While 2026 is typed,
 * browsers emit the years 2, 20 and 202, and setting the value restarts the year. The date is
 * therefore committed on Tab, Enter or blur, and a partial date is empty.
 *
 * Report filters pass onMidway, which signals typing so that intermediate dates are not queried.
 * They commit on the completing key rather than Tab, which may only move between segments. again is
 * true for repeated commits during one focus.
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
  if (value !== before) { // an external change, not an echo of typed input
    setBefore(value)
    if (value !== whole(text) && !inside) {
      setText(value)
      setHalf(false)
    }
  }
  const notify = (now: boolean) => {
    setMidway(now)
    onMidway?.(now)
  }
  const give = (field: HTMLInputElement) => {
    const day = whole(field.value)
    setHalf(!day && (field.value !== '' || field.validity.badInput))
    notify(false)
    setRewritten(false)
    if (day === value) return
    take(day, again.current)
    again.current ||= day !== ''
  }
  // A reload does not fire blur, so a persisted form would keep the previous date.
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
      else if (onMidway) notify(true)
    },
    onKeyDown: (e: KeyboardEvent<HTMLInputElement>) => {
      const typed = writing.current !== ''
      writing.current = writes(e) ? e.key : ''
      if (e.key === 'Enter' && typed) refocus(e.currentTarget)
      else if (e.key === 'Enter' || (e.key === 'Tab' && !onMidway && isDay(e.currentTarget.value))) give(e.currentTarget) // Tab may move to the field's picker button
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
  return { field, half, midway, /** The field has uncommitted input. */ rewritten: rewritten || (isDay(text) && text !== value) }
}
