// A second press comes before the page has drawn what the first one began, or lands on whatever has come under the pointer
// since. So no button can guard itself: the presses of the whole console are looked at here, before they reach it.

/** A change that was sent to the server. */
type Begun = { state: { status: 'idle' | 'pending' | 'success' | 'error' } }

/** control is the button, field or form. again: the second click of a double click, or a key that is held down. */
type Press = { control: object; again?: boolean; /** It sends the form of a dialog, which stays for a moment while it closes. */ sendsDialog?: boolean }

/** Tells presses that count from those that would do something twice. */
export function presses() {
  const begun = new WeakMap<object, Begun>()
  let first: { control: object; changes: boolean } | undefined
  let now: object | undefined
  let sent: object | undefined // has begun a change, and nothing was entered since
  return {
    counts({ control, again, sendsDialog }: Press): boolean {
      const status = begun.get(control)?.state.status
      if (status === 'idle' || status === 'pending' || (status === 'success' && sendsDialog && sent === control)) return false
      if (again && first && (first.changes || first.control !== control)) return false
      now = control
      return true
    },
    /** A click or a key that may be followed by its double. */
    isFirst(control: object) {
      first = { control, changes: false }
    },
    /** The press that has counted last begins a change. */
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

/** Drops the presses that do not count. What it returns is to be told of each change when it begins. */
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
    if (under && under.eventPhase !== Event.NONE) all.begins(change) // else no press has begun it
  }
}
