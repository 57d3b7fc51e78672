import { ActionIcon, Button, Checkbox, NativeSelect, TextInput } from '@mantine/core'
import { IconPlus, IconX } from '@tabler/icons-react'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useRouterState } from '@tanstack/react-router'
import { useEffect, useRef, useState, type FormEvent } from 'react'
import * as branches from '../../api/branches'
import { CartEditor, type Editor } from '../../cart/editor'
import { orderOf, type Line } from '../../cart/lines'
import { useFormat } from '../../format'
import { isAmbiguousAmount } from '../../formats'
import { MoneyInput } from '../../money-input'
import { Failed, PageHead } from '../../parts'
import { usePermission, useSession } from '../../session'
import { useText } from '../../text'
import { instantOf, wallAt } from '../../zone'
import { cityOf } from '../offers/summary'
import { tryCodes } from '../../api/try'
import { Replaced } from '../support/replaced'
import { Holder } from './holder'
import { saveTry, loadTry } from './storage'
import { CustomerMatches } from './customer-matches'
import './try.css'
import { Details, Headline } from './verdict'

declare module '@tanstack/react-router' {
  interface HistoryState {
    /** The initial code, passed in history state to keep it out of the URL. */
    tryCode?: string
  }
}

const blank = { code: '', others: [] as string[], customer: '', branch: '', pin: '', date: '', time: '', currency: '', sum: '', automatic: true, lines: [] as Line[] }

export function Try() {
  const code = useRouterState({ select: (s) => s.location.state.tryCode }) ?? ''
  return <Form key={code} code={code} />
}

function Form({ code: first }: { code: string }) {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const { member } = useSession()
  const visit = useRouterState({ select: ({ location }) => (location.pathname.endsWith('/try') ? `${member.id} ${location.state.key}` : undefined) }) ?? ''
  const [form, setForm] = useState(() => ({ ...blank, code: first, ...loadTry<typeof blank>(visit) }))
  useEffect(() => {
    if (visit) saveTry(visit, form)
  }, [visit, form])
  const [unfolded] = useState(form.date + form.time + form.currency !== '')
  const [lacksCart, setLacksCart] = useState(false)
  const cart = useRef<Editor>(null)
  const result = useRef<HTMLDivElement>(null)
  const button = useRef<HTMLButtonElement>(null)
  const open = useQuery(branches.all).data?.filter((b) => b.active) ?? []
  const tried = useMutation(tryCodes)
  const outcome = tried.data?.is === 'answer' ? tried.data : undefined
  // On a phone the result is below the form.
  useEffect(() => {
    if ((outcome ?? tried.error) && matchMedia('(max-width: 900px)').matches) result.current?.scrollIntoView()
  }, [outcome, tried.error])
  const { others, lines } = form
  const currency = /^[A-Z]{3}$/.test(form.currency) ? form.currency : f.currency
  const amount = form.sum === '' ? undefined : f.amount(form.sum, currency)
  const bad = lines.length === 0 && form.sum !== '' && amount === undefined
  const sumAside = lines.length > 0 && amount !== undefined
  /** Any edit clears the result. */
  const set = (changed: Partial<typeof blank>) => {
    if (tried.data?.is !== 'several customers' || 'customer' in changed) tried.reset()
    setLacksCart(false)
    setForm({ ...form, ...changed })
  }
  const field = (name: 'code' | 'customer' | 'pin' | 'date' | 'time') => ({ value: form[name], onChange: (e: { currentTarget: { value: string } }) => set({ [name]: e.currentTarget.value }), autoComplete: 'off' })
  const tryFor = (customer: string) => {
    setForm((was) => ({ ...was, customer }))
    const present = wallAt(Date.now(), f.zone)
    const now = form.date || form.time ? instantOf({ date: form.date || present.date, time: form.time || present.time }, f.zone) : undefined
    const all = cart.current?.finish()
    if (!all) return
    const order = all.length > 0 ? { ...orderOf(all), currency } : amount === undefined ? undefined : { amount, currency }
    const codes = [form.code, ...others].map((code) => code.trim()).filter(Boolean)
    if (!order && codes.length === 0) return setLacksCart(true)
    if (!bad || all.length > 0) tried.mutate({ codes, pin: form.pin, customer: customer.trim(), order, now, branch: form.branch, automatic: form.automatic && order !== undefined, finds: may('customers') })
  }
  const choose = (customer: string) => {
    button.current?.focus() // the pressed button is removed
    tryFor(customer)
  }
  const submit = (e: FormEvent) => {
    e.preventDefault()
    tryFor(form.customer)
  }
  const check = form.automatic && !form.code ? t.tried.automatic.check : t.tryIt
  const mono = { classNames: { input: 'mono' }, spellCheck: false }
  return (
    <>
      <PageHead title={t.tryCode} lead={t.tryLead} />
      <div className="try">
        <form onSubmit={submit}>
          <TextInput label={t.code} description={form.code.startsWith('v_') ? t.tried.byItsId : t.tried.codeHelp} {...field('code')} {...mono} required={!form.automatic} autoFocus />
          <TextInput label={t.customer} description={may('customers') ? t.tried.customerHelp : t.customerHelp} {...field('customer')} error={tried.data?.is === 'several customers' && t.tried.severalCustomers} />
          {tried.data?.is === 'several customers' && <CustomerMatches people={tried.data.people} choose={choose} />}
          {open.length > 0 && (
            <NativeSelect label={t.tried.where} value={form.branch} onChange={(e) => set({ branch: e.currentTarget.value })} data={[{ value: '', label: t.tried.noBranch }, ...open.map((b) => ({ value: b.id, label: b.name }))]} />
          )}
          {lines.length === 0 && <MoneyInput label={t.orderAmount} description={t.tried.sumHelp} value={form.sum} onText={(sum) => set({ sum })} error={bad && f.notMoney(form.sum, isAmbiguousAmount(form.sum) ? t.badAmount : t.desk.sumUnclear, t.otherMoney, currency)} />}
          <div aria-live="polite" className={sumAside ? 'dim' : 'hidden'}>{sumAside && t.tried.sumAside(f.money(amount, currency))}</div>
          <CartEditor ref={cart} lines={lines} onChange={(changed) => set({ lines: changed })} currency={currency}>
            {others.map((code, i) => (
              <li key={i}>
                <TextInput aria-label={t.tried.otherCode} placeholder={t.tried.otherCode} value={code} onChange={(e) => set({ others: others.with(i, e.currentTarget.value) })} {...mono} autoComplete="off" autoFocus />
                <ActionIcon variant="default" aria-label={t.tried.takeOut(t.tried.codeLine(code))} onClick={() => set({ others: others.toSpliced(i, 1) })}><IconX size={16} /></ActionIcon>
              </li>
            ))}
          </CartEditor>
          <Button className="with-code" variant="subtle" size="compact-sm" leftSection={<IconPlus size={16} />} onClick={() => set({ others: [...others, ''] })}>{t.tried.addCode}</Button>
          <Checkbox label={t.tried.automatic.include} description={t.tried.automatic.includeHelp} checked={form.automatic} onChange={(e) => set({ automatic: e.currentTarget.checked })}
            error={lacksCart && <span role="alert">{t.tried.automatic.needsCart}</span>} />
          <details open={unfolded}>
            <summary>{t.tried.moreFields}</summary>
            <div>
              <TextInput label={t.pin.name} description={t.pin.tryHelp} {...field('pin')} {...mono} />
              <TextInput type="date" label={t.tried.day} description={t.tried.dayHelp} {...field('date')} min="2000-01-01" max="9999-12-31" />
              <TextInput type="time" label={t.tried.time(cityOf(f.zone))} description={t.tried.timeHelp} {...field('time')} />
              <TextInput label={t.currency} value={form.currency} placeholder={f.currency} onChange={(e) => set({ currency: e.currentTarget.value.toUpperCase() })} maxLength={3} autoComplete="off" />
            </div>
          </details>
          <Button ref={button} type="submit" fullWidth aria-busy={tried.isPending}>{tried.data ? t.tried.again : check}</Button>
        </form>
        <div ref={result} className="tried">
          {tried.error && <Failed error={tried.error} />}
          <div role="status">{outcome && <Headline answer={outcome} currency={currency} />}</div>
          {outcome?.voucher && <Replaced voucher={outcome.voucher} />}
          {outcome?.voucher && may('customers') && <Holder voucher={outcome.voucher} caller={outcome.caller?.id} tryFor={choose} />}
          {outcome ? <Details answer={outcome} lines={lines} currency={currency} /> : !tried.error && <p className="to-come">{t.tried.toCome}</p>}
        </div>
      </div>
    </>
  )
}
