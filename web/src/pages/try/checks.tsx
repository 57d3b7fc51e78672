import { IconCheck, IconMinus, IconX } from '@tabler/icons-react'
import type { components } from '../../api/schema'
import { cartLabels } from '../../cart/labels'
import { useFormat } from '../../format'
import { useServerMessage } from '../../server-message'
import { useText } from '../../text'
import { unhandled } from '../../unhandled'
import type { Explained } from '../../api/try'
import { lacksRest } from './decline-reason'

type Check = components['schemas']['ExplainCheck']

/** A collapsible list of checks in evaluation order. */
export function Checks({ codes, currency }: { codes: Explained[]; currency: string }) {
  const { t } = useText()
  const words = useCheckLabels(currency)
  const all = codes.flatMap(relevantChecks)
  return (
    <details className="all-checks">
      <summary>{t.tried.allChecks} <span>{t.tried.tally(all.filter((c) => c.passed).length, all.filter((c) => c.passed === false).length)}</span></summary>
      {codes.map((result) => result.checks && (
        <table key={result.code} className="checks">
          {codes.length > 1 && <caption>{result.code}</caption>}
          <thead><tr><th><span className="hidden">{t.result}</span></th><th>{t.check}</th><th>{t.wanted}</th><th>{t.actual}</th></tr></thead>
          <tbody>
            {relevantChecks(result).map((c, i) => (
              <tr key={i} className={c.passed === false ? 'fail' : undefined}>
                <td>{c.passed === undefined ? <IconMinus size={16} aria-label={t.tried.notKnown} /> : c.passed ? <IconCheck size={16} aria-label={t.passed} /> : <IconX size={16} aria-label={t.notPassed} />}</td>
                {words(c).map((cell, k) => <td key={k}>{cell}</td>)}
              </tr>
            ))}
          </tbody>
        </table>
      ))}
    </details>
  )
}

/** Omits irrelevant checks, such as a discount's balance, and reports each failed condition once. */
function relevantChecks({ checks = [], terms }: Explained) {
  const failed = checks.filter((c) => c.need && c.passed === false)
  const isBounded = checks.some((c) => (c.unit === 'uses' && c.wanted_number !== undefined) || (c.key === 'missing_customer' && c.passed === false))
  return checks.filter((c) => {
    if (c.unit === 'uses' && c.actual_number === undefined) return false // uses are not counted without a limit
    if (c.unit === 'uses' && c.wanted_number === undefined) return !isBounded // "unlimited" would mislead if another limit applies
    if (c.key === 'missing_customer' && c.passed) return !checks.some((check) => check.key === c.key && check.passed === false)
    if (c.key === 'gift_amount_exceeded') return !terms?.discount
    if (c.name.startsWith('validation_rule ')) return c.passed ? failed.length > 0 : failed.length === 0
    return c.need || c.passed !== false || c.name !== c.key || !failed.some((check) => check.key === c.key)
  })
}

/**
 * Labels a check and its required and actual values. Server messages use field names and minor
 * units, so they are not shown.
 */
function useCheckLabels(currency: string) {
  const { t } = useText()
  const f = useFormat()
  const serverMessage = useServerMessage()
  const w = cartLabels(t.cart, f, currency)
  const fact = (c: Check, side: 'wanted' | 'actual') => {
    const n = side === 'wanted' ? c.wanted_number : c.actual_number
    const wanted = side === 'wanted'
    switch (c.unit) {
      case 'time':
        return n === undefined ? t.desk.anyTime : f.time(new Date(n).toISOString())
      case 'uses':
        return n === undefined ? t.unlimited : wanted ? t.tried.timesAtMost(n) : t.desk.timesUsed(n)
      case 'amount':
        return n !== undefined && c.wanted_number !== 0 && (c.key === 'gift_amount_exceeded' ? f.money(n, currency) : (wanted ? t.atMost : t.tried.taken)(f.money(n, currency)))
      case 'points':
        return n !== undefined && t.desk.points(n)
      case undefined:
        return !c.passed && serverMessage(c[side])
      default:
        return unhandled(c.unit, '')
    }
  }
  /** A limit check's name ends with its scope and optional period. */
  const within = (name: string) => {
    const [, scope = '', period = ''] = /_(per_\w+?)(?:_(day|week|month))?$/.exec(name) ?? []
    return [t.tried.scopes[scope], t.tried.periods[period]].filter(Boolean).join(', ')
  }
  return (c: Check) => {
    if (c.name.startsWith('validation_rule ')) return [t.tried.rulesHold, '', '']
    if (c.key === 'missing_customer' && within(c.name)) return [t.tried.needsCustomer, '', '']
    if (c.name === 'branch') return [t.tried.holdsHere, serverMessage(c.wanted), '']
    if (lacksRest(c)) return [`${t.tried.cartsLeaveEnough}: ${within(c.name)}`, fact(c, 'wanted'), c.unit === 'amount' && t.tried.usedOrReserved(f.money(c.actual_number, currency))]
    const paysPart = c.key === 'gift_amount_exceeded' && (c.wanted_number ?? 0) > (c.actual_number ?? 0)
    const asPassed = c.passed ? (paysPart ? t.tried.paysPart : t.tried.asPassed[c.name]) : undefined
    if (!c.need) return [asPassed ?? t.reasons[c.name] ?? [t.reasons[c.key] ?? t.tried.subjects.other, within(c.name)].filter(Boolean).join(': '), fact(c, 'wanted'), fact(c, 'actual')]
    const subject = c.name.replace(/^rule \S+: /, '')
    const sort = /^(order|product|sku)\./.test(subject) ? 'order' : subject.startsWith('customer.') ? 'customer' : /^campaign\.|\.(count|gift)/.test(subject) ? 'limit' : 'other'
    if (c.need.kind === 'other') return [t.r.subjects[subject] ?? t.tried.subjects[sort], c.need.message, '']
    return [t.tried.subjects[sort], w.need(c.need), c.need.actual !== undefined && w.measure(c.need, c.need.actual)]
  }
}
