import { useQuery } from '@tanstack/react-query'
import * as servers from '../../api/nodes'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { Failed, Note, PageHead, Loading } from '../../parts'
import { useText } from '../../text'

type Node = components['schemas']['Node']

const soon = 30 * 86_400_000 // warn a month before a certificate expires

/** Shows each server's health and whether it is safe to stop. */
export function Nodes() {
  const { t } = useText()
  const list = useQuery(servers.all)
  const nodes = list.data?.data
  const well = nodes?.every((n) => !servers.isUnhealthy(n) && !n.backup_fails)
  return (
    <>
      <PageHead title={t.nodes} />
      {list.error && <Failed error={list.error} again={() => void list.refetch()} />}
      {nodes && !list.error && (well ? <Note tone="ok"><b>{t.u.allWell}.</b> {t.u.allWellWhy}</Note> : <Note tone="bad"><b>{t.u.notWell}</b></Note>)}
      {!list.error && (
        <table className="stack">
          <thead><tr><th>{t.u.server}</th><th>{t.state}</th><th>{t.u.mayStop}</th><th className="num">{t.u.disk}</th></tr></thead>
          <tbody aria-busy={!nodes}>{!nodes && <Loading columns={4} rows={3} />}{nodes?.map((n) => <Row key={n.name} node={n} alone={nodes.length === 1} />)}</tbody>
        </table>
      )}
    </>
  )
}

function Row({ node: n, alone }: { node: Node; alone: boolean }) {
  const { t, locale } = useText()
  const f = useFormat()
  const size = new Intl.NumberFormat(locale, { style: 'unit', unit: 'gigabyte', maximumFractionDigits: 1 })
  const ends = n.certificate_ends && Date.parse(n.certificate_ends) - Date.now() < soon
  return (
    <tr>
      <td className="a1"><b className="strong">{n.name}</b><span className="sub">{[n.version && `${t.u.version} ${n.version}`, n.leads && !alone && t.u.leads].filter(Boolean).join(', ')}</span></td>
      <td className="a5">
        {!n.reached ? <span className="state bad">{t.u.silent}</span> : n.refuses ? <span className="state bad">{t.u.refuses}</span> : n.ready ? <span className="state running">{t.u.ready}</span> : <span className="state bad">{t.u.notReady}</span>}
        {t.u.states[n.state] && <span className="sub">{t.u.states[n.state]}</span>}
        {n.refuses && <span className="sub" lang="en">{n.refuses}</span>}
        {n.reasons.map((reason) => <span key={reason} className="sub" lang="en">{reason}</span>)}
        {n.backup_fails && <span className="sub state bad">{t.going.backup}</span>}
        {ends && <span className="sub state warn">{t.u.certificate(f.day(n.certificate_ends))}</span>}
      </td>
      <td className="a3 wide" data-l={t.u.mayStop}>{!n.needed ? t.u.stopYes : alone ? t.u.stopAlone : <>{t.u.stopNo}<span className="sub" lang="en">{n.needed}</span></>}</td>
      <td className="num a2" data-l={n.disk_free_bytes === undefined ? undefined : t.u.disk}>{n.disk_free_bytes !== undefined && size.format(n.disk_free_bytes / 1e9)}{n.disk_low && <span className="sub state bad">{t.u.diskLow}</span>}</td>
    </tr>
  )
}
