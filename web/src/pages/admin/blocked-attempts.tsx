import { useQuery } from '@tanstack/react-query'
import * as blockedClients from '../../api/blocked-clients'
import type { components } from '../../api/schema'
import { ActionButton } from '../../confirm'
import { useFormat } from '../../format'
import { EmptyState, Failed, PageHead, Loading } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { CustomerLink } from '../support/parts'

type BlockedClient = components['schemas']['Guesser']

/** Lists clients that have tried invalid codes. */
export function BlockedAttempts() {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const list = useQuery(blockedClients.all)
  return (
    <>
      <PageHead title={t.guard} lead={t.u.guardLead} />
      {list.error && <Failed error={list.error} again={() => void list.refetch()} />}
      {list.data?.data.length === 0 ? <EmptyState title={t.u.guardNone}><p>{t.u.guardNoneHelp}</p></EmptyState> : !list.error && (
        <table className="stack">
          <thead><tr><th>{t.u.guardWho}</th><th>{t.state}</th><th>{t.u.guardSince}</th><th className="num">{t.u.guardCount}</th><th><span className="hidden">{t.u.forget}</span></th></tr></thead>
          <tbody aria-busy={!list.data}>
            {!list.data && <Loading columns={5} rows={3} />}
            {list.data?.data.map((g) => (
              <tr key={g.id}>
                <td className="a1"><ClientName guesser={g} /></td>
                <td className="a5">{g.key_id ? <span className="dim">{t.u.neverStopped}</span> : g.stopped_until ? <span className="state bad">{t.u.stopped(f.time(g.stopped_until))}</span> : <span className="dim">{t.u.goesOn}</span>}</td>
                <td className="nowrap a3">{f.time(g.since)}</td>
                <td className="num a2">{f.count(g.wrong_guesses)}</td>
                <td className="a4">{may('access', 'change') && <ActionButton label={t.u.forget} question={t.u.forgetSure} change={blockedClients.unblock(g.id)} />}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      <p className="dim small pad">{t.u.guardHere}</p>
    </>
  )
}

function ClientName({ guesser: g }: { guesser: BlockedClient }) {
  const { t } = useText()
  if (g.network) return <>{t.u.network} <span className="mono">{g.network}</span></>
  if (g.customer_id) return <>{t.u.customer} <CustomerLink customer={{ id: g.customer_id }} /></>
  return <>{t.u.key} <span className="mono">{g.key_id}</span></>
}
