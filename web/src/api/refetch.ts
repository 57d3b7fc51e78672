import type { Key } from './mutation'
import { queries } from './queries'

/** Resources listed in dialogs, whose cached data may be old. */
const choices: Key[0][] = ['branches', 'collections', 'filters', 'keys', 'products', 'projects', 'rules', 'segments', 'team']

/** Skips queries that never go stale, such as one-time links. */
const read = (only?: Key[0][]) => void queries.refetchQueries({
  type: 'active',
  predicate: (q) => (!only || only.some((name) => name === q.queryKey[0])) && q.observers.every((o) => o.options.staleTime !== Infinity),
}, { cancelRefetch: false })

/** Refetches active queries when the user returns to the tab, and option lists when a dialog opens. */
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
