import { Button, Select, TextInput } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { getRouteApi } from '@tanstack/react-router'
import { useState, type FormEvent } from 'react'
import * as audit from '../../api/audit'
import type { AuditEntry } from '../../api/client'
import { useFormat } from '../../format'
import { Blank, Failed, PageHead, Waiting } from '../../parts'
import { useMay } from '../../session'
import { useText } from '../../text'

const route = getRouteApi('/in/audit')

/** Who has changed what. Some roles see what they have done themselves. */
export function Audit() {
  const { t } = useText()
  const f = useFormat()
  const may = useMay()
  const search = route.useSearch()
  const navigate = route.useNavigate()
  const [by, setBy] = useState(search.by)
  const list = useQuery(audit.page(search))
  const show = (next: Partial<typeof search>) => void navigate({ search: { ...search, cursor: '', ...next } })
  const submit = (e: FormEvent) => {
    e.preventDefault()
    show({ by })
  }
  return (
    <>
      <PageHead title={t.audit} lead={may('audit') ? t.auditLead : t.auditOwn} />
      <form className="filters" onSubmit={submit}>
        {may('audit') && <TextInput label={t.auditBy} value={by} onChange={(e) => setBy(e.currentTarget.value)} onBlur={() => by !== search.by && show({ by })} />}
        <Select label={t.auditEvent} data={Object.entries(t.auditAreas).map(([value, label]) => ({ value, label }))} value={search.event || null} onChange={(event) => show({ event: event ?? '' })} placeholder={t.auditAll} clearable />
        {search.resource && <Button variant="default" onClick={() => show({ resource: '' })}>{t.auditAllObjects}</Button>}
      </form>
      {list.error && <Failed error={list.error} again={() => void list.refetch()} />}
      {list.data?.data.length === 0 ? <Blank title={t.auditNone}><p>{t.auditNoneHelp}</p></Blank> : (
        <table className="stack">
          <thead><tr><th>{t.auditWhat}</th><th>{t.auditBy}</th><th>{t.auditWhen}</th></tr></thead>
          <tbody>
            {!list.data && !list.error && <Waiting columns={3} />}
            {list.data?.data.map((a) => (
              <tr key={a.id}>
                <td className="a1">
                  <Happened event={a.event} /> <button type="button" className="link" onClick={() => show({ resource: a.resource_id })}>{a.resource_name || a.resource_id}</button>
                  <Changes entry={a} />
                </td>
                <td className="a3">{a.by || t.auditServer}<span className="sub">{a.by_type === 'key' && t.auditKey}</span></td>
                <td className="a5">{f.time(a.created_at)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      <div className="acts end">
        {search.cursor && <Button variant="default" onClick={() => show({})}>{t.auditNewest}</Button>}
        {list.data?.has_more && <Button variant="default" onClick={() => show({ cursor: list.data.next_cursor ?? '' })}>{t.auditOlder}</Button>}
      </div>
    </>
  )
}

/** Fields whose values are words of the API, and nobody's own. */
const isWord = (field: string) => /(type|effect|quantity)$/.test(field)

/** What stood in each field before, and what stands there after. */
export function Changes({ entry }: { entry: AuditEntry }) {
  const { t } = useText()
  const f = useFormat()
  const said = (value: unknown, { field, currency }: AuditEntry['changes'][number]) => {
    if (field === 'role' && typeof value === 'string') return (t.roles as Record<string, string>)[value] ?? t.keyRoles[value] ?? value
    if (typeof value === 'number') return currency ? f.money(value, currency) : f.count(value)
    if (typeof value === 'boolean') return value ? t.auditYes : t.auditNo
    return typeof value === 'string' && /^\d{4}-\d\d-\d\dT[\d:.]+Z$/.test(value) ? f.time(value) : isWord(field) ? (t.auditValues[String(value)] ?? String(value)) : String(value)
  }
  return (
    <ul className="changes">
      {entry.changes.map((c) => (
        <li key={c.field + (c.currency ?? '')}>{t.auditFields[c.field.split('.').pop() ?? ''] ?? c.field}{c.before !== undefined && <> <del>{said(c.before, c)}</del></>}{c.after !== undefined && <> <ins>{said(c.after, c)}</ins></>}</li>
      ))}
    </ul>
  )
}

/** An event of the audit log in words. One of a later version is spelled out. */
export function Happened({ event }: { event: string }) {
  const { t } = useText()
  const [area = '', deed = ''] = event.split('.')
  return t.auditHappened(t.auditAreas[area] ?? t.auditOthers[area] ?? area.replaceAll('_', ' '), t.auditDeeds[deed] ?? deed.replaceAll('_', ' '))
}
