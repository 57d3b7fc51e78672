import { useState, type FormEvent, type ReactNode } from 'react'
import { readCustomer, type Customer } from './customer'
import type { Draft } from './drafts'
import { useFocusSoon } from './fields'
import { Sign } from './sign'
import { tail } from './spent'
import { useText } from './text'

/** Prompts for the customer. An unknown one is created on redemption. */
export function CustomerPrompt({ draft, unusable, give, leave }: { draft: Draft; /** The input cannot identify a customer. */ unusable: boolean; give: (who: Customer) => void; leave: ReactNode }) {
  const { t } = useText()
  const [wrong, setWrong] = useState(unusable)
  const field = useFocusSoon<HTMLInputElement>()
  const submit = (e: FormEvent) => {
    e.preventDefault()
    const customer = readCustomer(draft.text.replace(/^\s*00/, '+'))
    if (customer) return give(customer)
    setWrong(true)
    field.current?.select() // the next input replaces it
  }
  return (
    <form className="part" onSubmit={submit}>
      <label>{t.who}<input ref={field} {...draft.input} inputMode="email" autoCapitalize="none" autoComplete="off" autoCorrect="off" spellCheck={false} maxLength={200} required aria-invalid={wrong} /></label>
      {wrong && <p className="wrong" role="alert">{t.whoWrong}</p>}
      <div className="thumb"><button type="submit" className="big">{t.showGives}</button>{leave}</div>
    </form>
  )
}

/** The sale's customer, as entered. */
export function SaleCustomer({ who, forget }: { who: Customer; forget: (() => void) | undefined }) {
  const { t } = useText()
  return (
    <p className="who">
      <span role="status">{'id' in who ? t.customerIs(tail(who.id)) : t.customerIs('email' in who ? who.email : who.phone)}</span>
      {forget && <button type="button" className="out" aria-label={t.withoutCustomer} title={t.withoutCustomer} onClick={forget}><Sign name="no" size={16} /></button>}
    </p>
  )
}
