import { useDocumentTitle } from '@mantine/hooks'
import type { ReactNode } from 'react'
import { Logo } from './parts'

/** The layout of pages shown before sign-in. */
export function AuthLayout({ title, children }: { title: string; children: ReactNode }) {
  useDocumentTitle(`${title} · Scrip`)
  return <main className="door"><Logo size={40} /><h1>{title}</h1>{children}</main>
}
