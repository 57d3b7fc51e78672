import { Suspense, type ReactNode } from 'react'

/** A Suspense boundary that marks the page busy while a chunk loads. */
export function LazyBoundary({ children }: { children: ReactNode }) {
  return <Suspense fallback={<span className="hidden" aria-busy="true" />}>{children}</Suspense>
}
