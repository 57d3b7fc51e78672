import { useEffect, useRef, useState } from 'react'

const valueOfField = (field: HTMLInputElement) => `${field.checked} ${field.value}`

/** Returns the enclosing form's fields and values, excluding those in box. */
const surroundingValues = (box: HTMLElement | null) => (
  [...(box?.closest('form, [role=dialog]')?.querySelectorAll<HTMLInputElement>('input, select, textarea') ?? [])].filter((field) => !box?.contains(field)).map((field) => ({ field, said: valueOfField(field) }))
)

/**
 * An approval request resends the rejected change, which is valid only while the form is unchanged.
 * Call check to compare immediately, because dropdowns fire no input event.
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
