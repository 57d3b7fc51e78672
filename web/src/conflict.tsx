import { Button } from '@mantine/core'
import type { ReactNode } from 'react'
import { useFormat } from './format'
import { Section } from './parts'
import { useText } from './text'

type Props = { title: string; /** The time of the other edit. */ at: string | undefined; theirs: ReactNode; mine: ReactNode; onTheirs: () => void; onMine: () => void }

/** Shows both versions of a concurrent edit and lets the user choose. */
export function Conflict({ title, at, theirs, mine, onTheirs, onMine }: Props) {
  const { t } = useText()
  const f = useFormat()
  return (
    <Section title={title} aside={f.time(at)}>
      <dl className="versions">
        <div><dt>{t.o.versionTheirs}</dt><dd>{theirs}</dd></div>
        <div><dt>{t.o.versionMine}</dt><dd>{mine}</dd></div>
      </dl>
      <div className="acts"><Button variant="default" onClick={onTheirs}>{t.o.takeTheirs}</Button><Button variant="default" onClick={onMine}>{t.o.saveMine}</Button></div>
    </Section>
  )
}
