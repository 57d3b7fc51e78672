import { useCallback, useEffect, useState } from 'react'
import { askAgainAfter, codesOf, openActs, settle, unsettledActs } from './acts'

const leftActs = () => openActs().filter((a) => a.left)

/** What was left at a sale is looked after beside the next ones. free are the codes of which nothing stays taken. */
export function useLeft() {
  const [left, setLeft] = useState(leftActs)
  const [free, setFree] = useState<string[]>([])
  useEffect(() => {
    if (left.length === 0) return
    const soon = setTimeout(() => void Promise.all(left.map(settle)).then(() => {
      const open = [...openActs(), ...unsettledActs()]
      const settled = left.filter((a) => !open.some((o) => o.code === a.code)).flatMap(codesOf)
      setFree((had) => [...new Set([...had, ...settled])])
      setLeft(leftActs())
    }), askAgainAfter)
    return () => clearTimeout(soon)
  }, [left])
  return { left, free, lookAgain: useCallback(() => setLeft(leftActs()), []), forgetFree: useCallback(() => setFree([]), []) }
}
