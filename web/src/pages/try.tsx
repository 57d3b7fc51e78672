import { Button, TextInput } from '@mantine/core'
import { IconCheck, IconMinus, IconX } from '@tabler/icons-react'
import { useMutation } from '@tanstack/react-query'
import { useState, type FormEvent } from 'react'
import { explain } from '../api/codes'
import type { components } from '../api/schema'
import { useFormat } from '../format'
import { Failed, PageHead, Section } from '../parts'
import { useSaid } from '../said'
import { useText } from '../text'
import { unhandled } from '../unhandled'

export function Try() {
  const { t } = useText()
  const f = useFormat()
  const [code, setCode] = useState('')
  const [customer, setCustomer] = useState('')
  const [pin, setPIN] = useState('')
  const [typed, setTyped] = useState('')
  const [named, setNamed] = useState('')
  const currency = /^[A-Z]{3}$/.test(named) ? named : f.currency
  const amount = typed === '' ? undefined : f.amount(typed, currency)
  const fact = useFact(currency)
  /** What a rule asks about. */
  const ruled = (name: string) => name.replace(/^rule (\S+): (.+)$/, (_, key: string, subject: string) => `${t.r.one} ${key}: ${t.r.subjects[subject as keyof typeof t.r.subjects] ?? subject}`)
  const bad = typed !== '' && amount === undefined
  const tried = useMutation(explain)
  /** An answer is about what was asked: whoever changes that has none yet. */
  const set = (change: (value: string) => void) => (e: { currentTarget: { value: string } }) => {
    tried.reset()
    change(e.currentTarget.value)
  }
  const submit = (e: FormEvent) => {
    e.preventDefault()
    if (!bad) tried.mutate({ redeemables: [{ object: 'voucher', id: code, ...(pin ? { pin } : { scanned: true }) }], ...(customer && { customer: { source_id: customer } }), ...(amount !== undefined && { order: { amount, currency } }) })
  }
  const x = tried.data
  const failedAt = x?.valid ? -1 : (x?.checks.findIndex((c) => !c.passed) ?? -1)
  return (
    <>
      <PageHead title={t.tryCode} lead={t.tryLead} />
      <div className="try">
        <form onSubmit={submit}>
          <TextInput label={t.code} value={code} onChange={set(setCode)} classNames={{ input: 'mono' }} autoComplete="off" spellCheck={false} required autoFocus />
          <TextInput label={t.pin.name} description={t.pin.tryHelp} value={pin} onChange={set(setPIN)} classNames={{ input: 'mono' }} autoComplete="off" spellCheck={false} />
          <TextInput label={t.customer} description={t.customerHelp} value={customer} onChange={set(setCustomer)} autoComplete="off" />
          <TextInput label={t.currency} value={named} placeholder={f.currency} onChange={set((v) => setNamed(v.toUpperCase()))} maxLength={3} autoComplete="off" />
          <TextInput label={t.orderAmount} value={typed} onChange={set(setTyped)} inputMode="decimal" autoComplete="off" error={bad && f.notMoney(typed, t.badAmount, t.otherMoney, currency)} />
          <Button type="submit" fullWidth loading={tried.isPending}>{t.tryIt}</Button>
        </form>
        <div aria-live="polite">
          {tried.error && <Failed error={tried.error} />}
          {x && (
            <>
              <div className={x.valid ? 'answer ok' : 'answer bad'}>
                {x.valid ? <IconCheck size={28} stroke={2.25} aria-hidden="true" /> : <IconX size={28} stroke={2.25} aria-hidden="true" />}
                <div>
                  <h2>{x.valid ? t.validAnswer : `${t.refusedAnswer}: ${t.refusals[x.key ?? ''] ?? x.key}`}</h2>
                  {x.valid && x.order && <p>{t.toPay(f.money(x.order.total_amount, currency), f.money(x.order.amount, currency))}</p>}
                </div>
              </div>
              <Section title={t.checks}>
                <table className="checks">
                  <thead><tr><th><span className="hidden">{t.result}</span></th><th>{t.check}</th><th>{t.wanted}</th><th>{t.actual}</th></tr></thead>
                  <tbody>
                    {x.checks.map((c, i) => {
                      const later = failedAt >= 0 && i > failedAt
                      return (
                        <tr key={c.name} className={i === failedAt ? 'fail' : later ? 'dim' : undefined}>
                          <td>{later ? <IconMinus size={16} aria-label={t.notReached} /> : c.passed ? <IconCheck size={16} aria-label={t.passed} /> : <IconX size={16} aria-label={t.notPassed} />}</td>
                          <td>{t.reasons[c.name] ?? t.reasons[c.key] ?? c.name}{!(c.name in t.reasons) && <span className="sub">{ruled(c.name)}</span>}</td>
                          <td>{fact(c, 'wanted')}</td>
                          <td>{later ? t.notReached : fact(c, 'actual')}</td>
                        </tr>
                      )
                    })}
                  </tbody>
                </table>
              </Section>
            </>
          )}
        </div>
      </div>
    </>
  )
}

/** Puts the facts of a check into words. Those of rules are the words of who made the rule. */
function useFact(currency: string) {
  const { t } = useText()
  const f = useFormat()
  const said = useSaid()
  return (c: components['schemas']['ExplainCheck'], side: 'wanted' | 'actual') => {
    const n = side === 'wanted' ? c.wanted_number : c.actual_number
    const wanted = side === 'wanted'
    switch (c.unit) {
      case 'time':
        return n === undefined ? t.desk.anyTime : f.time(new Date(n).toISOString())
      case 'uses':
        return n === undefined ? t.unlimited : wanted ? t.desk.fewerThan(f.count(n)) : t.desk.timesUsed(n)
      case 'amount':
        return n !== undefined && (wanted && c.key !== 'gift_amount_exceeded' ? t.atMost(f.money(n, currency)) : f.money(n, currency))
      case 'points':
        return n !== undefined && t.desk.points(n)
      case undefined:
        return said(c[side])
      default:
        return unhandled(c.unit, said(c[side]))
    }
  }
}
