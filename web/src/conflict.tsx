import { Button } from '@mantine/core'
import type { ReactNode } from 'react'
import { useFormat } from './format'
import { Section } from './parts'
import { useText } from './text'

type Props = { title: string; /** When the other one has changed it. */ at: string | undefined; theirs: ReactNode; mine: ReactNode; onTheirs: () => void; onMine: () => void }

/** Two people have changed one thing: the second decides with both versions before her. */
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
