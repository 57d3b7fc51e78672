// A second press can arrive before the first has rendered, or land on a different element. Buttons
// cannot guard against that themselves, so presses are filtered globally.

type Begun = { state: { status: 'idle' | 'pending' | 'success' | 'error' } }

/** control is a button, field or form. again marks the second click of a double click, or key repeat. */
type Press = { control: object; again?: boolean; /** Submits a dialog, which stays mounted while closing. */ sendsDialog?: boolean }

/** Distinguishes intended presses from duplicates. */
export function presses() {
  const begun = new WeakMap<object, Begun>()
  let first: { control: object; changes: boolean } | undefined
  let now: object | undefined
  let sent: object | undefined // started a mutation, with no input since
  return {
    counts({ control, again, sendsDialog }: Press): boolean {
      const status = begun.get(control)?.state.status
      if (status === 'idle' || status === 'pending' || (status === 'success' && sendsDialog && sent === control)) return false
      if (again && first && (first.changes || first.control !== control)) return false
      now = control
      return true
    },
    /** Records a press that a duplicate may follow. */
    isFirst(control: object) {
      first = { control, changes: false }
    },
    /** Attributes a mutation to the last accepted press. */
    begins(change: Begun) {
      if (now) begun.set(now, change)
      if (first) first.changes = true
      sent = now
    },
    entered() {
      sent = undefined
    },
  }
}

/** Drops duplicate presses. Call the returned function whenever a mutation starts. */
export function guardDoubleSubmit(): (change: Begun) => void {
  const all = presses()
  let under: Event | undefined
  const look = (e: Event, press: Press) => {
    under = e
    if (all.counts(press)) return true
    e.preventDefault()
    e.stopImmediatePropagation()
    return false
  }
  addEventListener('click', (e) => {
    if (!(e.target instanceof Element)) return
    const control = e.target.closest('button, a, label') ?? e.target
    if (control.matches('label, input')) return // a label clicks its field, too
    if (look(e, { control, again: e.detail > 1 }) && e.detail === 1) all.isFirst(control)
    if (!control.matches('[type=submit]')) all.entered()
  }, true)
  addEventListener('keydown', (e) => {
    if (e.key !== 'Enter' || !(e.target instanceof Element) || e.target.matches('textarea')) return
    if (look(e, { control: e.target, again: e.repeat }) && !e.repeat) all.isFirst(e.target)
  }, true)
  addEventListener('submit', (e) => {
    if (e.target instanceof Element) look(e, { control: e.target, sendsDialog: e.target.closest('[role=dialog]') !== null })
  }, true)
  addEventListener('input', all.entered, true)
  return (change) => {
    if (under && under.eventPhase !== Event.NONE) all.begins(change) // otherwise no press triggered it
  }
}
