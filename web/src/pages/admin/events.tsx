import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { Link, useNavigate, useSearch } from '@tanstack/react-router'
import { useEffect, useState } from 'react'
import { root } from '../../api/client'
import { follow, since, type Event } from '../../api/events'
import { startOfDay, dayOf } from '../../days'
import { DayInput, useShownDay } from '../../day-input'
import { Select } from '../../dropdowns'
import { useFormat } from '../../format'
import { CursorPager } from '../../list'
import { EmptyState, Failed, PageHead, Section } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import '../offers/offers.css'
import './admin.css'

const shownMax = 200

/** Live or past events. The stream is unredacted, so users without export permission see only past events. */
export function Events() {
  const { day } = useSearch({ from: '/in/events' })
  const may = usePermission()
  return day || !may('exports') ? <Past /> : <Live />
}

/** The date is in the URL, so the view can be shared. */
function Past() {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const { day: requested, cursor } = useSearch({ from: '/in/events' })
  const navigate = useNavigate({ from: '/events' })
  const { day, field } = useShownDay(requested || dayOf(Date.now(), f.zone), (other, replace) => void navigate({ search: { day: other, cursor: '' }, replace }))
  const from = startOfDay(day, f.zone)
  const list = useQuery({ ...since(from, cursor), enabled: day !== '' })
  const events = list.data?.data
  return (
    <>
      <PageHead title={t.happening} lead={t.u.eventsPastLead}>{may('exports') && <Button variant="default" onClick={() => void navigate({ search: { day: '', cursor: '' } })}>{t.u.eventsLive}</Button>}</PageHead>
      <div className="filters"><DayInput label={t.u.eventsSince} description={t.timesIn(f.zone)} {...field} error={!day && t.closing.noDay} /></div>
      {list.error && <Failed error={list.error} again={() => void list.refetch()} />}
      {events?.length === 0 ? <EmptyState title={list.data?.has_more ? t.notYetFound : t.nothingFound} /> : <ul className="life">{events?.map((e) => <Row key={e.cursor} event={e} past />)}</ul>}
      <CursorPager cursor={cursor} page={list.data} go={(next) => void navigate({ search: { day, cursor: next } })} />
    </>
  )
}

/** Switches from live to past events, so it commits only complete dates. */
function FirstDay() {
  const { t } = useText()
  const f = useFormat()
  const navigate = useNavigate({ from: '/events' })
  return <DayInput label={t.u.eventsSince} description={t.timesIn(f.zone)} value="" onDay={(day) => void navigate({ search: { day, cursor: '' } })} />
}

function Live() {
  const { t } = useText()
  const [events, setEvents] = useState<Event[]>([])
  const [live, setLive] = useState(false)
  const [held, setHeld] = useState<Event[]>()
  const [type, setType] = useState('')
  useEffect(() => {
    const left = new AbortController()
    void follow(left.signal, (e) => setEvents((before) => [e, ...before].slice(0, shownMax)), setLive)
    return () => left.abort()
  }, [])
  const all = held ?? events
  const types = [...new Set(events.map((e) => e.type))].sort()
  const shown = all.filter((e) => !type || e.type === type)
  return (
    <>
      <PageHead title={t.happening} lead={t.u.eventsLead} state={<span className={live ? 'state running' : 'state warn'}>{live ? t.u.connected : t.u.connecting}</span>}>
        <Button variant="default" onClick={() => setHeld(held ? undefined : events)}>{held ? t.u.goOn(events.filter((e) => !held.includes(e)).length) : t.u.hold}</Button>
      </PageHead>
      <div className="filters">
        <FirstDay />
        {types.length > 1 && <Select label={t.u.eventType} data={types} value={type || null} onChange={(next) => setType(next ?? '')} placeholder={t.w.every} clearable clearButtonProps={{ 'aria-label': t.desk.clear }} />}
      </div>
      {shown.length === 0 ? <EmptyState title={t.u.eventsNone}><p>{t.u.eventsNoneHelp}</p></EmptyState> : <ul className="life">{shown.map((e) => <Row key={e.cursor} event={e} />)}</ul>}
      <Section title={t.u.forPrograms}>
        <p className="pad">{t.u.forProgramsHelp}</p>
        <pre className="call mono" tabIndex={0}>{`curl -N '${root}v1/events/stream' \\\n  -H "X-App-Id: $SCRIP_APP_ID" -H "X-App-Token: $SCRIP_APP_TOKEN"`}</pre>
      </Section>
    </>
  )
}

function Row({ event: e, past }: { event: Event; past?: boolean }) {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const { voucher_id: code, campaign_id: campaign, redemption_id: redemption, customer_id: customer } = e.data
  return (
    <li>
      <div className="grow happened">
        <b>{t.w.types[e.type] ?? e.type}</b> {t.w.types[e.type] && <span className="mono small dim">{e.type}</span>}
        <span className="sub links">
          {redemption && <span><Link to="/redemptions/$id" params={{ id: redemption }}>{t.u.links.redemption}</Link></span>}
          {code && may('code') && <span><Link to="/codes/$id" params={{ id: code }}>{t.u.links.code}</Link></span>}
          {campaign && may('offers') && <span><Link to="/campaigns/$id" params={{ id: campaign }}>{t.u.links.campaign}</Link></span>}
          {customer && may('customers') && <span><Link to="/customers/$id" params={{ id: customer }}>{t.u.links.customer}</Link></span>}
        </span>
        <details><summary className="small">{t.u.asSent}</summary><pre className="call mono" tabIndex={0}>{JSON.stringify(e, null, 2)}</pre></details>
      </div>
      <time dateTime={e.created_at}>{past ? f.time(e.created_at) : f.seconds(e.created_at)}</time>
    </li>
  )
}
