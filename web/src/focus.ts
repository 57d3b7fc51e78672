import { useRouterState } from '@tanstack/react-router'
import { useEffect, useRef } from 'react'

const inDialog = (e: Element) => e.closest('[role=dialog]') !== null
const isLost = () => document.activeElement === null || document.activeElement === document.body

/** Focuses an element, making it focusable until blur if necessary. */
function rest(on: HTMLElement) {
  if (on.tabIndex < 0 && !on.hasAttribute('tabindex')) {
    on.tabIndex = -1
    on.addEventListener('blur', () => on.removeAttribute('tabindex'), { once: true })
  }
  on.focus({ preventScroll: true })
}

let titleAwaited = false

/** Focuses the page title for screen readers, or the page until the title renders. */
function focusTitle() {
  const page = document.getElementById('page')
  const title = page?.querySelector('h1')
  titleAwaited = !title
  if (page) rest(title ?? page)
}

/** Returns an element's ancestors within main, nearest first. */
const around = (e: HTMLElement): HTMLElement[] => (e.parentElement?.matches('main *') ? [e.parentElement, ...around(e.parentElement)] : [])

let signedIn = false

/** Signing in replaces the focused form without changing the URL. */
export function focusAfterSignIn() {
  signedIn = true
}

/** Focuses a form's first invalid field, unless one already has focus. */
function focusInvalid(form: Element) {
  const wrong = '[aria-invalid=true]'
  if (form.contains(document.activeElement) && !document.activeElement?.matches(wrong)) form.querySelector<HTMLElement>(`:is(input, textarea, select)${wrong}`)?.focus()
}

/** Moves focus on navigation, unless the new page has focused a field. */
export function useFocusFollowsPage() {
  const path = useRouterState({ select: (s) => s.resolvedLocation?.pathname })
  const before = useRef(path)
  useEffect(() => {
    if (signedIn && isLost()) focusTitle()
  }, [])
  useEffect(() => {
    const was = before.current
    before.current = path
    if (was === undefined || was === '/' || was === path) return // the initial page keeps the default focus
    if (!document.activeElement?.matches('main :is(input, textarea, select)')) focusTitle()
  }, [path])
}

/**
 * Restores focus after its element is removed or disabled: to the re-enabled button, the dialog or
 * its opener, or the nearest remaining ancestor. An invalid submit focuses the invalid field.
 */
export function useFocusRecovery() {
  useEffect(() => {
    let last: HTMLElement | undefined
    let lastInDialog = false
    let opener: HTMLElement | undefined
    let waited = false
    let parts: HTMLElement[] | undefined // ancestors of the focused element within main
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
        const part = last.localName !== 'h1' && parts.find((part) => part.isConnected && part.checkVisibility())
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
