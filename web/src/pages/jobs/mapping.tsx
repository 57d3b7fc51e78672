import { Button, NativeSelect } from '@mantine/core'
import type { components } from '../../api/schema'
import { Section } from '../../parts'
import { useServerMessage } from '../../server-message'
import { useText } from '../../text'
import { useHint, useReportAmount } from './answers'
import type { ReportProps } from './props'
import { openRows } from './questions'
import { RowPreview } from './review'

type Report = components['schemas']['ImportReport']
type Row = components['schemas']['ImportMapping']
/** Names for the meanings of one kind of file, which take precedence over the general ones. */
type Labels = Record<string, string>

const sheetKey = '@sheet'
/** The constants of a plan whose values are the user's own text. */
const textKeys = ['@name', '@products', '@collections', '@stores']

const keyOf = (entry: string) => entry.slice(0, entry.lastIndexOf('='))
const entryOf = (row: Row) => `${row.key}=${row.means}`

/** The contents of a file for `--map-file`. */
const fileOf = (rows: Row[]) => rows.filter((row) => row.state === 'mapped' || row.state === 'saved').map((row) => `${entryOf(row).replace(/\s+/g, ' ')}\n`).join('')

/** The editable meaning of each column, type or status value, and setting. Each change starts a dry run. */
export function Mapping({ report, hints, say, busy }: ReportProps & { busy: boolean }) {
  const { t } = useText()
  if (!report.mapping) return null
  return <Section title={t.j.mapping.title} aside={t.j.mapping.help}><MappingTable report={report} map={hints.map} busy={busy} onMap={(map) => say({ map })} /></Section>
}

/** `map` has the user's entries. While `busy`, the report does not reflect them yet. `hidden` has the keys that the page edits itself. */
export function MappingTable({ report, map, busy, labels = {}, hidden = [], onMap }: { report: Report; labels?: Labels; hidden?: string[]; map: string[]; busy: boolean; onMap: (map: string[]) => void }) {
  const { t } = useText()
  const w = t.j.mapping
  if (!report.mapping) return null
  const change = (entries: string[]) => onMap([...map.filter((old) => !entries.map(keyOf).includes(keyOf(old))), ...entries])
  // Another sheet may have other columns, so selecting one discards the entries.
  const select = ({ key }: Row, means: string) => (key === sheetKey ? onMap : change)([`${key}=${means}`])
  const suggestions = openRows(report).filter((row) => row.means)
  const pending = (row: Row) => (busy ? map.find((entry) => keyOf(entry) === row.key)?.slice(row.key.length + 1) : undefined)
  const file = fileOf(report.mapping)
  return (
    <>
      <table className="mapping">
        <thead><tr><th>{t.j.inFile}</th><th>{t.j.example}</th><th>{t.j.becomes}</th><th>{t.j.l.fields['status']}</th></tr></thead>
        <tbody>
          {report.mapping.filter((row, i, all) => !hidden.includes(row.key) && all.findIndex((other) => other.key === row.key) === i).map((row) => (
            <MappingRow key={row.key} row={row} report={report} labels={labels} pending={pending(row)} onChange={(means) => select(row, means)} />
          ))}
        </tbody>
      </table>
      <div className="acts mapping-acts">
        {suggestions.length > 0 && <Button variant="default" disabled={busy} onClick={() => change(suggestions.map(entryOf))}>{w.accept(suggestions.length)}</Button>}
        {map.length > 0 && <Button variant="subtle" onClick={() => onMap([])}>{w.reset}</Button>}
        {file && <Button variant="subtle" component="a" download="import.map" href={`data:text/plain;charset=utf-8,${encodeURIComponent(file)}`}>{w.download}</Button>}
      </div>
    </>
  )
}

function useMeaningLabel({ kind, key }: Row, labels: Labels) {
  const { t } = useText()
  const serverMessage = useServerMessage()
  const w = t.j.mapping
  return (means: string) => {
    if (key === sheetKey && means !== 'auto') return means
    if (key === '@products' && means === '*') return w.allProducts
    if (textKeys.includes(key) && means !== 'auto') return means

    const specific = { column: undefined, value: means === 'skip' ? w.skipRows : t.j.l.kinds[means], setting: t.j.l.gaps[means]?.[0] }[kind]
    return labels[means] ?? specific ?? w.meanings[means] ?? t.j.q.means[means] ?? t.j.fields[means] ?? t.j.l.fields[means] ?? serverMessage(means)
  }
}

function MappingRow({ row, report, labels, pending, onChange }: { row: Row; labels: Labels; report: Report; pending: string | undefined; onChange: (means: string) => void }) {
  const { t } = useText()
  const w = t.j.mapping
  const label = useMeaningLabel(row, labels)
  const hint = useHint()
  const open = row.state === 'open'
  const name = { column: row.key, value: row.example ?? t.j.q.empty, setting: w.settings[row.key] ?? labels[row.key.slice(1)] ?? w.meanings[row.key.slice(1)] ?? row.key }[row.kind]
  const options = [...(row.options ?? []), ...(open || row.state === 'detected' ? [] : ['auto'])]
  const current = open ? '' : (row.means ?? '')
  const placeholder = { value: current, disabled: true, label: !row.means ? w.choose : open ? w.suggested(label(row.means)) : label(row.means) }
  const form = row.kind === 'column' && report.columns.find((c) => c.name === row.key && !c.form?.startsWith('money'))?.form
  const help = form ? hint(form) : row.kind === 'setting' && t.j.l.gaps[current]?.[1]
  return (
    <tr data-kind={row.kind} data-open={open}>
      <td>{name}{row.kind === 'setting' && row.column && <span className="sub">{row.column}</span>}</td>
      <td className="dim">{row.kind !== 'value' && <span className="mono">{row.example}</span>}{row.rows && <span className="sub">{t.j.rows(row.rows)}</span>}</td>
      <td>
        {row.options ? (
          <NativeSelect aria-label={w.meaningOf(row.kind === 'value' ? `${row.column}: ${name}` : name)} value={pending ?? current} onChange={(e) => onChange(e.currentTarget.value)}
            data={[...(options.includes(current) ? [] : [placeholder]), ...options.map((value) => ({ value, label: label(value) }))]} />
        ) : label(current)}
        {help && <span className="sub sentence">{help}</span>}
      </td>
      <td><span className={open ? 'state warn' : 'dim'}>{w.states[row.state]}</span></td>
    </tr>
  )
}

/** The monetary value of a few codes, products or orders. */
export function Preview({ report: { preview } }: { report: Report }) {
  const { t } = useText()
  const written = useReportAmount()
  const w = t.j.mapping
  if (!preview) return null
  const codes = preview.some((row) => row.as)
  return (
    <Section title={w.preview}>
      <table className="stack">
        <thead><tr><th>{codes ? t.code : t.j.l.fields['source_id']}</th><th>{t.j.gives}</th>{codes && <th>{w.sampleOrder}</th>}</tr></thead>
        <tbody>
          {preview.filter((row, i) => preview.findIndex((other) => other.code === row.code) === i).map((row) => (
            <tr key={row.code}>
              <td className="mono wide">{row.code}</td>
              <td className="wide">{row.as ? <RowPreview row={row} /> : written(row.money)}</td>
              {codes && <td className="wide">{row.order_before && w.costs(written(row.order_before), written(row.order_after))}</td>}
            </tr>
          ))}
        </tbody>
      </table>
    </Section>
  )
}
