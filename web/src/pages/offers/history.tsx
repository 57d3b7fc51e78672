import { Button } from '@mantine/core'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import * as audit from '../../api/audit'
import { useFormat } from '../../format'
import { Blank, Failed, Waiting } from '../../parts'
import { useMay } from '../../session'
import { useText } from '../../text'
import { Changes, Happened } from '../people/audit'

/** Who has changed a campaign, with what stood before and after. */
export function History({ campaign }: { campaign: string }) {
  const { t } = useText()
  const f = useFormat()
  const may = useMay()
  const [cursor, setCursor] = useState('')
  const list = useQuery({ ...audit.page({ resource: campaign, cursor }), placeholderData: keepPreviousData })
  const next = list.data?.next_cursor
  if (list.error) return <Failed error={list.error} again={() => void list.refetch()} />
  return (
    <>
      {!may('audit') && <p className="dim pad">{t.auditOwn}</p>}
      {list.data?.data.length === 0 ? <Blank title={t.auditNone} /> : (
        <table className="stack">
          <thead><tr><th>{t.auditWhat}</th><th>{t.auditBy}</th><th>{t.auditWhen}</th></tr></thead>
          <tbody aria-busy={!list.data}>
            {!list.data && <Waiting columns={3} />}
            {list.data?.data.map((a) => (
              <tr key={a.id}><td className="a5"><Happened event={a.event} /><Changes entry={a} /></td><td className="a1">{a.by || t.auditServer}<span className="sub">{a.by_type === 'key' && t.auditKey}</span></td><td className="nowrap a2">{f.time(a.created_at)}</td></tr>
            ))}
          </tbody>
        </table>
      )}
      {(cursor || next) && (
        <footer className="more">
          {cursor && <Button variant="default" onClick={() => setCursor('')}>{t.auditNewest}</Button>}
          {list.data?.has_more && next && <Button variant="default" onClick={() => setCursor(next)}>{t.auditOlder}</Button>}
        </footer>
      )}
    </>
  )
}
