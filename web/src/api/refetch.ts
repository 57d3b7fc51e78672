import type { Key } from './mutation'
import { queries } from './queries'

/** What dialogs offer to choose from. The page behind a dialog may have read it long ago. */
const choices: Key[0][] = ['branches', 'collections', 'filters', 'keys', 'products', 'projects', 'rules', 'segments', 'team']

/** What never gets stale is not read again: a link opens once. */
const read = (only?: Key[0][]) => void queries.refetchQueries({
  type: 'active',
  predicate: (q) => (!only || only.some((name) => name === q.queryKey[0])) && q.observers.every((o) => o.options.staleTime !== Infinity),
}, { cancelRefetch: false })

/** Reads anew what a tab shows when somebody comes back to it, and the choices when a dialog opens. */
export function refetchOnReturn() {
  window.addEventListener('focus', () => read())
  document.addEventListener('visibilitychange', () => document.hidden || read())
  const seen = new WeakSet<Element>()
  document.addEventListener('focusin', ({ target }) => { // every dialog takes the focus
    const dialog = target instanceof Element && target.closest('[role=dialog]')
    if (!dialog || seen.has(dialog)) return
    seen.add(dialog)
    read(choices)
  })
}
