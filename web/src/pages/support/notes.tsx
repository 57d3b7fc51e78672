import { Section } from '../../parts'
import { useText } from '../../text'

/** The metadata of a code or customer, except the keys in without. */
export function Notes({ of, without = [] }: { of: object | null | undefined; without?: string[] }) {
  const { t } = useText()
  const notes = Object.entries(of ?? {}).filter(([name, value]) => value !== null && value !== '' && !without.includes(name))
  const written = (value: unknown) => (typeof value === 'boolean' ? (value ? t.desk.yes : t.desk.no) : typeof value === 'string' ? value : JSON.stringify(value))
  return notes.length > 0 && <Section title={t.desk.notes}><dl className="sums wrap">{notes.map(([name, value]) => <div key={name}><dt>{name}</dt><dd>{written(value)}</dd></div>)}</dl></Section>
}
