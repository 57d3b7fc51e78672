import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { Link, useSearch } from '@tanstack/react-router'
import * as audit from '../../api/audit'
import { useFormat } from '../../format'
import { List } from '../../list'
import { useListPage } from '../../list-page'
import { EmptyState, Failed, Section } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { Changes, EventLabel, isEmptyChange, useActorName } from '../access/changes'
import { useRelativeTime } from '../live/relative-time'

/** A campaign's audit log. */
export function History({ campaign }: { campaign: string }) {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const actorName = useActorName()
  const [cursor, setCursor] = useListPage('cursor')
  const list = useQuery({ ...audit.page({ resource: campaign, cursor }), placeholderData: keepPreviousData })
  return (
    <>
      {!may('audit') && <p className="dim pad">{t.auditOwn}</p>}
      <List query={list} items={list.data?.data} paging={{ cursor, go: setCursor, labels: { first: t.auditNewest, next: t.auditOlder } }}
        empty={<EmptyState title={t.auditNone} />}
        head={<tr><th>{t.auditWhat}</th><th>{t.auditBy}</th><th>{t.auditWhen}</th></tr>}>
        <tbody>
          {list.data?.data.filter((a) => !isEmptyChange(a)).map((a) => (
            <tr key={a.id}><td className="a5"><EventLabel entry={a} /><Changes entry={a} /></td><td className="a1">{actorName(a)}<span className="sub">{a.by_type === 'key' && t.auditKey}</span></td><td className="nowrap a2">{f.time(a.created_at)}</td></tr>
          ))}
        </tbody>
      </List>
    </>
  )
}

/** The number of changes shown on the overview. */
const lastMax = 3

export function LastChanges({ campaign }: { campaign: string }) {
  const { t } = useText()
  const place = useSearch({ from: '/in/campaigns/$id' })
  const near = useRelativeTime()
  const actorName = useActorName()
  const list = useQuery(audit.page({ resource: campaign, cursor: '' }))
  if (list.error) return <Failed error={list.error} again={() => void list.refetch()} />
  const byPeople = list.data?.data.filter((a) => a.by && !isEmptyChange(a)) ?? []
  if (byPeople.length === 0) return null
  return (
    <Section title={t.going.lastChanges} aside={<Link from="/campaigns/$id" to="." search={{ ...place, tab: 'history' }}>{t.o.history}</Link>}>
      <ul className="life">
        {byPeople.slice(0, lastMax).map((a) => (
          <li key={a.id}>
            <time dateTime={a.created_at}>{near.date(Date.parse(a.created_at))}</time>
            <div className="grow">{actorName(a)} {t.going.changed[a.event.replace(/^campaign\./, '')] ?? t.going.changedElse}<Changes entry={a.event === 'campaign.updated' ? a : { ...a, changes: a.changes.filter((c) => c.field === 'released_by') }} /></div>
          </li>
        ))}
      </ul>
    </Section>
  )
}
