import { Button, Checkbox, Modal, TextInput } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useNavigate } from '@tanstack/react-router'
import { useRef, useState, type FormEvent } from 'react'
import * as codes from '../../api/codes'
import type { components } from '../../api/schema'
import { DayInput } from '../../day-input'
import { Select } from '../../dropdowns'
import { useFormat } from '../../format'
import { Failed, Note } from '../../parts'
import { useProject } from '../../session'
import { useText } from '../../text'
import { readCount } from '../../offer-form/form'

type Change = components['schemas']['MatchingChange']
const actions = ['disable', 'enable', 'start', 'end', 'limit', 'delete'] as const
type Action = (typeof actions)[number]

/** Edits all codes matching a filter. It counts them first and changes only those. */
export default function BulkEdit({ which, onClose }: { which: Change; onClose: () => void }) {
  const { t, locale } = useText()
  const f = useFormat()
  const dayName = new Intl.DateTimeFormat(locale, { timeZone: 'UTC', weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' })
  const navigate = useNavigate()
  const [act, setAct] = useState<Action>('disable')
  const [day, setDay] = useState('')
  const [times, setTimes] = useState('')
  const [none, setNone] = useState(false)
  const [typed, setTyped] = useState('')
  const [wrong, setWrong] = useState('')
  const key = useRef(crypto.randomUUID()) // prevents a duplicate job
  const preview = useMutation(codes.countMatching)
  const begin = useMutation({
    ...codes.changeMatching,
    onSuccess: (job) => navigate({ to: '/jobs/$id', params: { id: job.async_action_id } }),
  })
  const found = preview.data
  const releasedAbove = useProject()?.releases.codes_above ?? Infinity
  const dated = act === 'start' || act === 'end'
  const anew = () => {
    setWrong('')
    setTyped('')
    preview.reset()
    begin.reset()
    key.current = crypto.randomUUID()
  }
  const count = (e: FormEvent) => {
    e.preventDefault()
    const limit = readCount(times)
    if (!none && ((dated && !day) || (act === 'limit' && !limit))) return setWrong(dated ? t.j.many.dayMissing[act] : t.j.many.timesMissing)
    const change = { disable: { active: false }, enable: { active: true }, start: { start_date: none ? null : day }, end: { expiration_date: none ? null : day }, limit: { redemption: { quantity: none ? null : limit } } }
    preview.mutate({ ...which, ...(act === 'delete' ? { delete: true } : { change: change[act] as Change['change'] }) } as Change)
  }
  const sure = act !== 'delete' || typed.trim() === String(found?.changed)
  return (
    <Modal opened onClose={onClose} title={t.j.many.title} closeButtonProps={{ 'aria-label': t.close }}>
      {!found ? (
        <form className="form" noValidate onSubmit={count}>
          <Select label={t.j.many.what} data={actions.map((value) => ({ value, label: t.j.many.acts[value] }))} value={act} allowDeselect={false} data-autofocus onChange={(next) => { setAct((next ?? 'disable') as Action); setNone(false); anew() }} />
          {dated && <DayInput label={t.j.many.day[act]} description={t.j.many.dayHelp[act](f.zone)} value={day} disabled={none} error={wrong} required onDay={(day) => { setDay(day); setWrong('') }} />}
          {act === 'limit' && <TextInput inputMode="numeric" label={t.j.many.times} value={times} disabled={none} error={wrong} required autoComplete="off" onChange={(e) => { setTimes(e.currentTarget.value); setWrong('') }} />}
          {(dated || act === 'limit') && <Checkbox label={t.j.many.none[act]} checked={none} onChange={(e) => { setNone(e.currentTarget.checked); setWrong('') }} />}
          {preview.error && <Failed error={preview.error} />}
          <div className="acts end">
            <Button variant="default" onClick={onClose}>{t.cancel}</Button>
            <Button type="submit" loading={preview.isPending}>{t.j.many.count}</Button>
          </div>
        </form>
      ) : (
        <form className="form" onSubmit={(e) => { e.preventDefault(); if (sure) begin.mutate({ ...(preview.variables as Change), ...(act === 'delete' && found.with_balance > 0 && { force: true }), selection: found.selection, key: key.current }) }}>
          <p className="strong" role="status">{found.changed === 0 ? t.j.many.nothing : t.j.many.will[act](found.changed)}</p>
          {found.changed > 0 && (dated || act === 'limit') && <p>{none ? t.j.many.none[act] : dated ? `${t.j.many.day[act]}: ${dayName.format(new Date(`${day}T12:00:00Z`))}` : `${t.j.many.times}: ${f.count(readCount(times))}`}</p>}
          {found.changed > 0 && found.matched > found.changed && <p className="dim">{t.j.many.already(found.matched - found.changed)}</p>}
          {act === 'delete' && found.with_balance > 0 && <Note tone="bad">{t.j.many.balances(found.with_balance)}</Note>}
          {act === 'disable' && found.with_balance > 0 && <Note tone="warn">{t.rq.cardsStop(found.with_balance)}</Note>}
          {act === 'disable' && found.changed > releasedAbove && <Note tone="warn">{t.rq.undoWaits}</Note>}
          {found.changed > 0 && <p className="dim">{act === 'delete' ? t.j.many.noWayBack : t.j.many.wayBack}</p>}
          {act === 'delete' && found.changed > 0 && <TextInput label={t.j.many.typeCount(String(found.changed))} value={typed} onChange={(e) => setTyped(e.currentTarget.value)} inputMode="numeric" autoComplete="off" data-autofocus />}
          {begin.error && <Failed error={begin.error} />}
          <div className="acts end">
            <Button variant="default" onClick={anew}>{t.o.back}</Button>
            {found.changed > 0 && <Button type="submit" color={act === 'delete' ? 'red.8' : undefined} disabled={!sure} loading={begin.isPending}>{t.j.many.go[act](found.changed)}</Button>}
          </div>
        </form>
      )}
    </Modal>
  )
}
