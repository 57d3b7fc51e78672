import { useCallback, useEffect, useState } from 'react'
import { retryDelay, codesOf, pendingOperations, settle, unsettledOperations } from './operations'

const abandonedOperations = () => pendingOperations().filter((a) => a.left)

/** Settles abandoned operations in the background. free lists the codes that were fully released. */
export function useAbandoned() {
  const [left, setLeft] = useState(abandonedOperations)
  const [free, setFree] = useState<string[]>([])
  useEffect(() => {
    if (left.length === 0) return
    const soon = setTimeout(() => void Promise.all(left.map(settle)).then(() => {
      const open = [...pendingOperations(), ...unsettledOperations()]
      const settled = left.filter((a) => !open.some((o) => o.code === a.code)).flatMap(codesOf)
      setFree((had) => [...new Set([...had, ...settled])])
      setLeft(abandonedOperations())
    }), retryDelay)
    return () => clearTimeout(soon)
  }, [left])
  return { left, free, lookAgain: useCallback(() => setLeft(abandonedOperations()), []), forgetFree: useCallback(() => setFree([]), []) }
}
