import { useEffect, useRef, type ComponentProps } from 'react'
import { moneyFormat } from '../formats'
import { useText } from './text'

/** A field for an amount, with the sign of its currency. */
export function MoneyInput({ currency, ...input }: { currency: string } & ComponentProps<'input'>) {
  const { locale } = useText()
  const sign = moneyFormat(locale, currency).formatToParts(0).find((p) => p.type === 'currency')?.value
  return <span className="money"><span aria-hidden="true" data-sign={sign} /><input inputMode="decimal" autoComplete="off" {...input} /></span>
}

/** Milliseconds after which a scanner has certainly finished. */
export const focusAfter = 400

/** Takes focus after a delay, unless the cashier is typing or editing the cart. */
export function useFocusSoon<Element extends HTMLElement>() {
  const element = useRef<Element>(null)
  useEffect(() => {
    const soon = setTimeout(() => {
      if (!document.activeElement?.matches('input, .counter button')) element.current?.focus()
    }, focusAfter)
    return () => clearTimeout(soon)
  }, [])
  return element
}
