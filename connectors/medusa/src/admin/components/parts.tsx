import { Button, Container, Heading, Text } from '@medusajs/ui'
import type { ReactNode } from 'react'
import { useAction } from '../lib/api'

export function Section({ title, beside, children }: { title: string; beside?: ReactNode; children: ReactNode }) {
  return (
    <Container className="divide-y p-0" role="region" aria-label={title}>
      <div className="flex items-center justify-between gap-x-4 px-6 py-4">
        <Heading level="h2">{title}</Heading>
        {beside}
      </div>
      {children}
    </Container>
  )
}

export function Row({ children, beside }: { children: ReactNode; beside?: ReactNode }) {
  return (
    <div className="flex items-center justify-between gap-x-4 px-6 py-4">
      <Text size="small" className="text-ui-fg-subtle">{children}</Text>
      {beside && <div className="txt-small shrink-0">{beside}</div>}
    </div>
  )
}

export function Action({ path, children }: { path: string; children: string }) {
  const action = useAction(path)
  return <Button size="small" variant="secondary" isLoading={action.isPending} onClick={() => action.mutate()}>{children}</Button>
}
