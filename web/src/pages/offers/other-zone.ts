import { useState } from 'react'
import { useFormat } from '../../format'
import type { Form } from '../../offer-form/form'

/** Notifies a form when the project's time zone changes. Unedited dates keep their instant. */
export function useOtherZone(stored: Form, onOther: (moved: (form: Form) => Form) => void) {
  const { zone } = useFormat()
  const now = { zone, start: stored.start, end: stored.end }
  const [seen, setSeen] = useState(now)
  const same = (a: object, b: object) => JSON.stringify(a) === JSON.stringify(b)
  if (same(seen, now)) return
  setSeen(now)
  if (seen.zone !== zone) onOther((form) => ({ ...form, start: same(form.start, seen.start) ? now.start : form.start, end: same(form.end, seen.end) ? now.end : form.end }))
}
