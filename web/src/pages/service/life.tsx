import { IconArrowBackUp, IconCheck, IconMail, IconMinus, IconPencil, IconPlus, IconX, type Icon } from '@tabler/icons-react'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useState, type ReactNode } from 'react'
import * as codes from '../../api/codes'
import * as refusals from '../../api/refusals'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { Failed, Section } from '../../parts'
import { useMay } from '../../session'
import { useText } from '../../text'
import './money.css'
import { useNames } from './orders'
import { CustomerLink, More } from './parts'

type Schemas = components['schemas']
type Step = { key: string; at: string; Sign: Icon; title: string; why?: string; amount?: string; more: ReactNode[]; bad?: boolean }
type Props = { id: string; currency?: string | undefined; holds?: 'money' | 'points' | undefined }

const signs: Record<string, Icon> = {
  'redemption.succeeded': IconCheck, 'redemption.rollback.succeeded': IconArrowBackUp, 'redemption.returned': IconArrowBackUp,
  'voucher.created': IconPlus, 'campaign.vouchers.generation.completed': IconPlus, 'voucher.published': IconMail, 'publication.succeeded': IconMail,
}

/** Who did something: by name where the viewer may know it. */
export function useWho() {
  const { t } = useText()
  return (by: Schemas['Actor'] | undefined) => by && (by.name ? t.desk.by(by.name) : t.closing.by[by.type])
}

/** All that happened to a code, and every time that it was refused, the newest first. */
export function Life({ id: code, currency, holds }: Props) {
  const { t } = useText()
  const f = useFormat()
  const may = useMay()
  const did = useWho()
  const [cursor, setCursor] = useState('')
  const life = useQuery(codes.life(code, cursor))
  const refused = useQuery({ ...refusals.list({ code, limit: 50 }), enabled: may('redemptions') })
  const events = life.data?.data ?? []
  const who = useNames([...events.map((e) => e.data.customer_id), ...(refused.data?.data ?? []).map((r) => r.customer_id)])
  const customer = (id: string | undefined) => id && <CustomerLink customer={who(id)} />
  const order = (id: string | undefined) => id && may('redemptions') && <Link to="/orders/$id" params={{ id }}>{t.closing.order(id)}</Link>
  const worth = ({ type, data }: Schemas['Event']) => {
    if (data.amount === undefined) return ''
    const size = holds === 'points' ? t.desk.points(Math.abs(data.amount)) : f.money(Math.abs(data.amount), data.currency ?? currency)
    return holds ? `${data.amount < 0 || type === 'redemption.succeeded' ? '−' : '+'}${size}` : size
  }
  const event = (e: Schemas['Event']): Step => {
    const byHand = e.type === 'voucher.gift.transaction.created' && ((e.data.amount ?? 0) < 0 ? 'removed' : 'added')
    return {
      key: e.id, at: e.created_at, amount: worth(e), Sign: byHand ? { added: IconPlus, removed: IconMinus }[byHand] : (signs[e.type] ?? IconPencil),
      title: byHand ? t.closing[byHand] : (t.desk.events[e.type] ?? t.events[e.type] ?? t.w.types[e.type] ?? t.closing.somethingElse),
      more: [
        did(e.by), customer(e.data.customer_id), order(e.data.order_id),
        e.data.redemption_id && may('redemptions') && <Link to="/redemptions/$id" params={{ id: e.data.rollback_id ?? e.data.redemption_id }}>{t.desk.details}</Link>,
        e.data.async_action_id && t.desk.byJob(e.data.async_action_id),
      ],
    }
  }
  const oldest = life.data?.next_cursor ? events.at(-1)?.created_at : undefined
  const refusal = ([r, times]: [Schemas['Refusal'], number], i: number): Step => ({
    key: `${r.created_at} ${i}`, at: r.created_at, bad: true, Sign: IconX, title: t.closing.refused(times),
    why: [t.refusals[r.key]?.replace(/\.?$/, '.'), t.closing.nothingTaken].filter(Boolean).join(' '),
    more: [customer(r.customer_id), order(r.order_source_id), r.request_id && <span className="mono">{r.request_id}</span>],
  })
  const shown = (cursor ? [] : (refused.data?.data ?? [])).filter((r) => !oldest || r.created_at >= oldest)
  const steps = [...events.map(event), ...together(shown, events).map(refusal)].sort((a, b) => b.at.localeCompare(a.at))
  return (
    <Section title={t.life} aside={t.closing.newestFirst(f.zone)}>
      {[life, refused].map((q, i) => q.error && <Failed key={i} error={q.error} again={() => void q.refetch()} />)}
      <ol className="steps-of-life">{steps.map((s) => <Happened key={s.key} step={s} />)}</ol>
      <More cursor={cursor} next={life.data?.next_cursor} go={setCursor} />
      {refused.data && <p className="sub">{t.desk.refusalsSince(f.time(refused.data.since))}</p>}
    </Section>
  )
}

/** Refusals of one customer and order for one reason, with nothing else between them, are one step: the newest, and how many. */
function together(newestFirst: Schemas['Refusal'][], events: Schemas['Event'][]) {
  const runs: [Schemas['Refusal'], number][] = []
  for (const r of newestFirst) {
    const run = runs.at(-1)
    const same = run && run[0].key === r.key && run[0].customer_id === r.customer_id && run[0].order_source_id === r.order_source_id
    if (same && !events.some((e) => e.created_at > r.created_at && e.created_at <= run[0].created_at)) run[1]++
    else runs.push([r, 1])
  }
  return runs
}

function Happened({ step: s }: { step: Step }) {
  const f = useFormat()
  return (
    <li>
      <time dateTime={s.at}><span>{f.day(s.at)}</span> <span>{f.clock(Date.parse(s.at))}</span></time>
      <span className={s.bad ? 'sign bad' : 'sign'}><s.Sign size={14} stroke={2} aria-hidden="true" /></span>
      <div>
        <b>{s.title}</b>
        {s.why && <p>{s.why}</p>}
        <span className="sub links">{s.more.filter(Boolean).map((one, i) => <span key={i}>{one}</span>)}</span>
      </div>
      <b className="num">{s.amount}</b>
    </li>
  )
}
