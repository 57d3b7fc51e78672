import { useEffect, useRef, useState } from 'react'

const valueOfField = (field: HTMLInputElement) => `${field.checked} ${field.value}`

/** The fields around a box, but for its own, each with what it says. */
const surroundingValues = (box: HTMLElement | null) => (
  [...(box?.closest('form, [role=dialog]')?.querySelectorAll<HTMLInputElement>('input, select, textarea') ?? [])].filter((field) => !box?.contains(field)).map((field) => ({ field, said: valueOfField(field) }))
)

/**
 * A release is asked for by sending the refused change again. That is hers only while the form around the box says what it said then.
 * check looks at once: a choice from a list is no input.
 */
export function useAsSent() {
  const box = useRef<HTMLDivElement>(null)
  const sent = useRef(surroundingValues(null))
  const [changed, setChanged] = useState(false)
  const check = () => {
    const same = sent.current.every(({ field, said }) => valueOfField(field) === said)
    setChanged(!same)
    return same
  }
  useEffect(() => {
    sent.current = surroundingValues(box.current)
    document.addEventListener('input', check)
    return () => document.removeEventListener('input', check)
  }, [])
  return { box, changed, check }
}
