import { Button, Modal } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState, type FormEvent } from 'react'
import * as campaigns from '../../api/campaigns'
import { saying } from '../../api/change'
import type { Progress } from '../../api/overview'
import { useFormat } from '../../format'
import { Failed } from '../../parts'
import { useText } from '../../text'
import { UnitInput } from '../../unit-input'
import { raised, raiseOf, tightest } from '../live/going'
import { readCount } from './form'

/** One question for the limit that ends a campaign first. It proposes what lasts until the end. */
export function Raise({ of, close }: { of: Progress; close: () => void }) {
  const { t } = useText()
  const f = useFormat()
  const [p] = useState(of) // what she decides on does not change under her hands
  const a = tightest(p)
  const enough = a?.missing ? a.limit + raiseOf(a.missing) : undefined
  const [typed, setTyped] = useState(!enough ? '' : a?.money ? f.field(enough) : String(enough))
  const [wrong, setWrong] = useState('')
  const c = p.campaign
  const g = t.going
  const write = a?.money ? f.money : f.count
  const next = a?.money ? f.amount(typed) : readCount(typed)
  const put = useMutation({ ...saying(campaigns.save(c.id), () => (a?.money ? t.plan.budgetNow : t.plan.usesNow)(c.name, write(next))), onSuccess: close })
  if (!a || !raised(p, a.limit)) return null
  const submit = (e: FormEvent) => {
    e.preventDefault()
    if (!next) return setWrong(a.money ? f.notMoney(typed, t.o.badMoney, t.otherMoney) : g.badUses)
    if (next <= a.limit) return setWrong(g.notMore(write(a.limit)))
    return put.mutate({ ...raised(p, next), created_at: c.created_at, ...(c.updated_at && { updated_at: c.updated_at }) })
  }
  const more = next && next > a.limit ? next - a.limit : 0
  return (
    <Modal opened onClose={close} centered title={a.money ? g.raiseBudget : g.raiseLimit} closeButtonProps={{ 'aria-label': t.close }}>
      <form className="form wide" noValidate onSubmit={submit}>
        <p>{g.takenOf(write(a.used), write(a.limit))} {enough && g.enough(write(enough))} {a.too_early && g.tooEarly} {a.former_discount && g.formerPace}</p>
        <UnitInput label={a.money ? g.newBudget : g.newUses} value={typed} error={wrong} inputMode="decimal" autoComplete="off" data-autofocus unit={a.money ? f.currency : undefined}
          onChange={(e) => { setTyped(e.currentTarget.value); setWrong(''); put.reset() }} />
        <p className="dim" role="status">{more > 0 && `${g.thatIsMore(write(next), write(more))} ${more < (a.missing ?? 0) ? g.stillEarly : ''}`}</p>
        {put.error && <Failed error={put.error} />}
        <div className="acts end">
          <Button variant="default" onClick={close}>{put.error ? t.close : t.cancel}</Button>
          <Button type="submit" variant={put.error ? 'default' : 'filled'} loading={put.isPending}>{t.save}</Button>
        </div>
      </form>
    </Modal>
  )
}
