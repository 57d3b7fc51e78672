import { Button, TextInput } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { getRouteApi } from '@tanstack/react-router'
import { useState, type FormEvent } from 'react'
import * as audit from '../../api/audit'
import type { AuditEntry } from '../../api/client'
import * as approvals from '../../api/approvals'
import { Select } from '../../dropdowns'
import { Filters } from '../../filters'
import { useFormat } from '../../format'
import { List } from '../../list'
import { EmptyState, PageHead } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { useSubjects } from '../approvals/describe'
import { Changes, EventLabel, useName, useActorName } from './changes'

const route = getRouteApi('/in/audit')

/** The audit log. Some roles see only their own changes. */
export function Audit() {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const search = route.useSearch()
  const navigate = route.useNavigate()
  const [by, setBy] = useState(search.by)
  const list = useQuery(audit.page(search))
  const actorName = useActorName()
  const named = useName()
  const subjects = useSubjects()
  const requests = useQuery({ ...approvals.all, enabled: may('offers') }).data?.data
  const nameOf = (a: AuditEntry) => {
    const request = requests?.find((r) => r.id === a.resource_id)
    return request ? subjects(request) : named(a)
  }
  const show = (next: Partial<typeof search>) => void navigate({ search: { ...search, cursor: '', ...next } })
  const history = (a: AuditEntry, label: string) => <button type="button" className="link" onClick={() => show({ resource: a.resource_id })}>{label}</button>
  const submit = (e: FormEvent) => {
    e.preventDefault()
    show({ by })
  }
  return (
    <>
      <PageHead title={t.audit} lead={may('audit') ? t.auditLead : t.auditOwn} />
      <form onSubmit={submit}>
        <Filters values={[search.by, search.event, search.resource]}>
          {may('audit') && <TextInput label={t.auditBy} placeholder={t.auditByHelp} value={by} onChange={(e) => setBy(e.currentTarget.value)} onBlur={() => by !== search.by && show({ by })} />}
          <button type="submit" hidden />{/* with two fields, Enter submits only if there is a button */}
          <Select searchable label={t.auditEvent} data={Object.entries(t.auditAreas).map(([value, label]) => ({ value, label }))} value={search.event || null} onChange={(event) => show({ event: event ?? '' })} placeholder={t.auditAll} clearable />
          {search.resource && <Button variant="default" onClick={() => show({ resource: '' })}>{t.auditAllObjects}</Button>}
        </Filters>
      </form>
      <List query={list} items={list.data?.data} paging={{ cursor: search.cursor, go: (cursor: string) => show({ cursor }), labels: { first: t.auditNewest, next: t.auditOlder } }}
        empty={<EmptyState title={t.auditNone}><p>{t.auditNoneHelp}</p></EmptyState>}
        head={<tr><th>{t.auditWhat}</th><th>{t.auditBy}</th><th>{t.auditWhen}</th></tr>}>
        <tbody>
          {list.data?.data.map((a) => (
            <tr key={a.id}>
              <td className="a1">
                {nameOf(a) ? <EventLabel entry={a}>{history(a, nameOf(a))}</EventLabel> : <><EventLabel entry={a} /> {history(a, t.auditUnnamed)}</>}
                <Changes entry={a} />
              </td>
              <td className="a3">{actorName(a)}<span className="sub">{a.by_type === 'key' ? t.auditKey : actorName(a) !== a.by && a.by}</span></td>
              <td className="a5 nowrap">{f.time(a.created_at)}</td>
            </tr>
          ))}
        </tbody>
      </List>
    </>
  )
}
