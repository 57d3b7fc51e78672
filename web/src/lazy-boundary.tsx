import { Suspense, type ReactNode } from 'react'

/** A part whose program is loaded when it is first needed. Until it is there, the page says that it is busy. */
export function LazyBoundary({ children }: { children: ReactNode }) {
  return <Suspense fallback={<span className="hidden" aria-busy="true" />}>{children}</Suspense>
}
