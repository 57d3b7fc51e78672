import { useRouterState } from '@tanstack/react-router'
import { useEffect, useRef } from 'react'

const inDialog = (e: Element) => e.closest('[role=dialog]') !== null
const isLost = () => document.activeElement === null || document.activeElement === document.body

/** Gives the focus, also to what is no control, for as long as it keeps it. */
function rest(on: HTMLElement) {
  if (on.tabIndex < 0 && !on.hasAttribute('tabindex')) {
    on.tabIndex = -1
    on.addEventListener('blur', () => on.removeAttribute('tabindex'), { once: true })
  }
  on.focus({ preventScroll: true })
}

let titleAwaited = false

/** To the title of the page, which a screen reader then says; to the page, until it has one. */
function focusTitle() {
  const page = document.getElementById('page')
  const title = page?.querySelector('h1')
  titleAwaited = !title
  if (page) rest(title ?? page)
}

/** What lies around an element inside the page, the nearest first. */
const around = (e: HTMLElement): HTMLElement[] => (e.parentElement?.matches('main *') ? [e.parentElement, ...around(e.parentElement)] : [])

let signedIn = false

/** The form has had the focus, and the page that takes its place has the same address. */
export function focusAfterSignIn() {
  signedIn = true
}

/** To the first field of a form that is wrong, unless the page has gone to one. */
function focusInvalid(form: Element) {
  const wrong = '[aria-invalid=true]'
  if (form.contains(document.activeElement) && !document.activeElement?.matches(wrong)) form.querySelector<HTMLElement>(`:is(input, textarea, select)${wrong}`)?.focus()
}

/** Takes the focus along to another page, unless that has put it into a field of its own. */
export function useFocusFollowsPage() {
  const path = useRouterState({ select: (s) => s.resolvedLocation?.pathname })
  const before = useRef(path)
  useEffect(() => {
    if (signedIn && isLost()) focusTitle()
  }, [])
  useEffect(() => {
    const was = before.current
    before.current = path
    if (was === undefined || was === '/' || was === path) return // the first page begins at its top, as any document does
    if (!document.activeElement?.matches('main :is(input, textarea, select)')) focusTitle()
  }, [path])
}

/**
 * A browser drops the focus when its element goes, and when a button is disabled while it waits for the server.
 * This gives it back: to the button when it works again, to the dialog in which it was or to what had opened that, and else
 * to the part of the page in which it was. A form that is sent with a mistake has it go there.
 */
export function useFocusRecovery() {
  useEffect(() => {
    let last: HTMLElement | undefined
    let lastInDialog = false
    let opener: HTMLElement | undefined
    let waited = false
    let parts: HTMLElement[] | undefined // around what has the focus, if that is in the page
    const focused = ({ target }: FocusEvent) => {
      if (!(target instanceof HTMLElement)) return
      last = target
      lastInDialog = inDialog(target)
      waited = false
      parts = target.closest('main') ? around(target) : undefined
      if (!lastInDialog && !target.closest('[role=menu]')) opener = target
    }
    const changed = () => {
      if (last?.matches(':disabled')) waited = true
      if (titleAwaited && document.activeElement?.id === 'page') focusTitle()
      if (!last || !isLost()) return
      if (last.isConnected) {
        if (waited && !last.matches(':disabled')) last.focus({ preventScroll: true })
      } else if (lastInDialog) {
        const dialog = document.querySelector<HTMLElement>('[role=dialog]')
        if (dialog) rest(dialog.querySelector('[data-autofocus]') ?? dialog)
        else if (opener?.isConnected) rest(opener)
        else focusTitle()
      } else if (parts) {
        const part = last.localName !== 'h1' && parts.find((one) => one.isConnected && one.checkVisibility())
        if (part) rest(part)
        else focusTitle()
      }
    }
    const observer = new MutationObserver(changed)
    observer.observe(document.body, { subtree: true, childList: true, attributeFilter: ['disabled'] })
    const sent = ({ target }: Event) => requestAnimationFrame(() => target instanceof Element && focusInvalid(target))
    document.addEventListener('focusin', focused)
    document.addEventListener('submit', sent)
    return () => {
      observer.disconnect()
      document.removeEventListener('focusin', focused)
      document.removeEventListener('submit', sent)
    }
  }, [])
}
