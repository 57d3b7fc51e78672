import { Button, Modal } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState, type FormEvent } from 'react'
import * as campaigns from '../../api/campaigns'
import { withAnnouncement } from '../../api/mutation'
import { isVersionConflict } from '../../api/client'
import type { Progress } from '../../api/overview'
import { shortName } from '../../campaign-name'
import { useFormat } from '../../format'
import { useIsIdle } from '../../typing'
import { Failed, Note } from '../../parts'
import { useText } from '../../text'
import { UnitInput } from '../../unit-input'
import { raised, raiseOf, tightest } from '../live/progress'
import { Outdates } from '../approvals/outdates'
import { readCount } from '../../offer-form/form'
import { versionOf, ReloadedNotice } from './reloaded'

/** Raises the tightest limit, suggesting a value that lasts until the end date. */
export function Raise({ of, read, close }: { of: Progress; read: () => Promise<Progress | undefined>; close: () => void }) {
  const { t } = useText()
  const f = useFormat()
  const [p, setP] = useState(of) // frozen while the user decides
  const [anew, setAnew] = useState(false)
  const a = tightest(p)
  const enough = a?.missing ? a.limit + raiseOf(a.missing) : undefined
  const [typed, setTyped] = useState(!enough ? '' : a?.money ? f.field(enough) : String(enough))
  const [wrong, setWrong] = useState('')
  const whole = useIsIdle(typed)
  const c = p.campaign
  const g = t.going
  const write = a?.money ? f.money : f.count
  const per = (text: string) => (a?.period ? `${text} ${t.o.periods[a.period]}` : text)
  const next = a?.money ? f.amount(typed) : readCount(typed)
  const reload = async (): Promise<void> => {
    const now = await read()
    if (!now) return
    if (tightest(now)?.money !== a?.money) setTyped('') // the unit changed
    setP(now)
    setAnew(true)
    put.reset()
  }
  const put = useMutation({
    ...withAnnouncement(campaigns.save(c.id), () => (a?.money ? t.plan.budgetNow : t.plan.usesNow)(shortName(c.name), per(write(next)))),
    onSuccess: close,
    onError: (e) => isVersionConflict(e) && reload(),
  })
  if (!a || !raised(p, a.limit)) return null
  const submit = (e: FormEvent) => {
    e.preventDefault()
    if (!next) return setWrong(!a.money ? g.badUses : typed.trim() ? f.notMoney(typed, t.o.badMoney, t.otherMoney) : t.o.needsAmount)
    if (next <= a.limit) return setWrong(g.notMore(write(a.limit)))
    return put.mutate({ ...raised(p, next), ...versionOf(c) })
  }
  const more = next && next > a.limit ? next - a.limit : 0
  return (
    <Modal opened onClose={close} centered title={a.money ? g.raiseBudget : g.raiseLimit} closeButtonProps={{ 'aria-label': t.close }}>
      <form className="form wide" noValidate onSubmit={submit}>
        {anew && !put.error && <ReloadedNotice campaign={c} />}
        {whole && more > 0 && a.limit + more <= a.used && <Note tone="warn"><b>{a.money ? t.plan.budgetSpent(f.money(a.used)) : t.plan.usesSpent(a.used)}</b></Note>}
        <p>{g.takenOf(write(a.used), per(write(a.limit)))} {enough && g.enough(write(enough))} {a.too_early && g.tooEarly} {a.former_discount && g.formerPace}</p>
        <UnitInput label={a.period ? per(a.money ? g.budget : g.uses) : a.money ? g.newBudget : g.newUses} value={typed} error={wrong} inputMode="decimal" autoComplete="off" data-autofocus unit={a.money ? f.currency : undefined}
          onChange={(e) => { setTyped(e.currentTarget.value); setWrong(''); put.reset() }} />
        <p className="dim" role="status">{more > 0 && (whole ? `${g.thatIsMore(per(write(next)), write(more))} ${more < (a.missing ?? 0) ? g.stillEarly : ''}` : '\u00a0')}</p>
        <Outdates key={c.updated_at} campaigns={[c.id]} error={put.error} />
        {put.error && <Failed error={put.error} readAnew={reload} />}
        <div className="acts end">
          <Button variant="default" onClick={close}>{put.error ? t.close : t.cancel}</Button>
          <Button type="submit" variant={put.error ? 'default' : 'filled'} loading={put.isPending}>{t.save}</Button>
        </div>
      </form>
    </Modal>
  )
}
