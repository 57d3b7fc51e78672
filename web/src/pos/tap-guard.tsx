// The second half of a double tap can hit a new button, so taps are briefly ignored. Keys are not,
// since no button that changes a sale takes focus immediately.
import { useEffect, useState, type MouseEvent, type ReactNode } from 'react'

/** Double taps came up to 600 ms apart. */
const afterTap = 700
/** The time needed to notice a late result. */
const afterResult = 1000

/** Ignores taps briefly after each tap. */
export function TapGuard({ className, children }: { className: string; children: ReactNode }) {
  const [resting, setResting] = useState(false)
  useEffect(() => {
    if (!resting) return
    const soon = setTimeout(() => setResting(false), afterTap)
    return () => clearTimeout(soon)
  }, [resting])
  const tapped = (e: MouseEvent) => e.detail > 0 && e.target instanceof Element && e.target.closest('button') && setResting(true)
  return <div className={resting ? `${className} resting` : className} onClickCapture={tapped}>{children}</div>
}

/** A result whose buttons ignore taps briefly after it appears. */
export function Outcome({ children }: { children: ReactNode }) {
  const [resting, setResting] = useState(true)
  useEffect(() => {
    const soon = setTimeout(() => setResting(false), afterResult)
    return () => clearTimeout(soon)
  }, [])
  return <div className={resting ? 'outcome resting' : 'outcome'}>{children}</div>
}
