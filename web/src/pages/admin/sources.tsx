import { useQuery } from '@tanstack/react-query'
import type { components } from '../../api/schema'
import * as sources from '../../api/sources'
import { ActionButton } from '../../confirm'
import { useFormat } from '../../format'
import { Failed, Section, Loading } from '../../parts'
import { useServerMessage } from '../../server-message'
import { useText } from '../../text'

type Source = components['schemas']['Source']

/** Command sources and their dead letters. */
export function Sources({ project, change }: { project: string; change: boolean }) {
  const { t } = useText()
  const list = useQuery(sources.of(project))
  if (list.error) return <Failed error={list.error} again={() => void list.refetch()} />
  if (!list.data?.data.length) return null
  return (
    <>
      <Section title={t.q.commands} aside={t.q.commandsHelp}>
        <table className="stack">
          <thead><tr><th>{t.q.name}</th><th className="num">{t.q.taken}</th><th className="num">{t.q.answeredNo}</th><th>{t.state}</th><th><span className="hidden">{t.q.commands}</span></th></tr></thead>
          <tbody>{list.data.data.map((s) => <Row key={s.id} source={s} project={project} change={change} />)}</tbody>
        </table>
      </Section>
      {list.data.data.filter((s) => s.dead_letters > 0).map((s) => <DeadLetters key={s.id} source={s} project={project} change={change} />)}
    </>
  )
}

function Row({ source: s, project, change }: { source: Source; project: string; change: boolean }) {
  const { t } = useText()
  const f = useFormat()
  const serverMessage = useServerMessage()
  const name = s.name || s.address
  return (
    <tr>
      <td className="wide">{name}<span className="sub">{s.address}</span></td>
      <td className="num a2">{f.count(s.taken)}{s.taken_at && <span className="sub">{f.time(s.taken_at)}</span>}</td>
      <td className="num a1">{f.count(s.refused)}</td>
      <td className="wide">
        <span className={s.failing_since ? 'state bad' : s.active ? 'state running' : 'state paused'}>{s.failing_since ? t.q.readsNothing(f.time(s.failing_since)) : s.active ? t.q.reads : t.q.off}</span>
        {s.error && <span className="sub">{serverMessage(s.error)}{s.next_at && `. ${t.w.next(f.time(s.next_at))}`}</span>}
      </td>
      <td className="wide">
        {change && (
          <div className="acts end">
            {s.active ? <ActionButton label={t.q.switchOff} question={t.q.stopSure} change={sources.setEnabled(project, s.id, false)} /> : <ActionButton label={t.q.switchOn} change={sources.setEnabled(project, s.id, true)} />}
            <ActionButton danger label={t.remove} question={t.q.stopForGoodSure(name)} change={sources.remove(project, s.id)} />
          </div>
        )}
      </td>
    </tr>
  )
}

function DeadLetters({ source: s, project, change }: { source: Source; project: string; change: boolean }) {
  const { t } = useText()
  const f = useFormat()
  const serverMessage = useServerMessage()
  const list = useQuery(sources.deadLetters(project, s.id))
  if (list.error) return <Failed error={list.error} again={() => void list.refetch()} />
  return (
    <Section title={t.q.letters} aside={<>{s.name || s.address}. {t.q.lettersHelp}</>}>
      <table className="stack">
        <thead><tr><th>{t.when}</th><th>{t.q.message}</th><th>{t.q.why}</th><th><span className="hidden">{t.q.letters}</span></th></tr></thead>
        <tbody aria-busy={!list.data}>
          {!list.data && <Loading columns={4} rows={1} />}
          {list.data?.data.slice(0, 100).map((l) => (
            <tr key={l.id}>
              <td className="nowrap a2">{f.time(l.created_at)}</td>
              <td className="wide mono">{l.body.slice(0, 300)}</td>
              <td className="wide">{serverMessage(l.reason)}</td>
              <td className="wide">
                {change && (
                  <div className="acts end">
                    {!l.truncated && <ActionButton label={t.q.retry} change={sources.retry(project, s.id, l.id)} />}
                    <ActionButton danger label={t.q.drop} question={t.q.dropSure} change={sources.drop(project, s.id, l.id)} />
                  </div>
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </Section>
  )
}
