import type { Project } from './api/client'
import { useText } from './text'

type Option<Value> = { value: Value; label: string; help?: string }

const daySeconds = 86_400

/** The labels, choices and units of the project's settings, for Settings, its errors and the audit log. */
export function useSettingLabels() {
  const { t, locale } = useText()

  const labels = {
    display_name: t.u.shop,
    time_zone: t.u.zone,
    'not_goods.shipping': t.u.shipping,
    'not_goods.fees': t.u.fees,
    email_identity: t.u.email,
    sessions_per_customer: t.u.sessions,
    session_ttl_max: t.u.reservationMinutes,
    rollback_window_seconds: t.u.window,
    goodwill_a_day: `${t.u.goodwill}: ${t.u.goodwillADay}`,
    card_sales_a_day: `${t.sold.mayDay}: ${t.sold.aDay}`,
    'releases.campaigns': `${t.rq.settings}: ${t.rq.campaigns}`,
    'releases.budget_above': `${t.rq.settings}: ${t.rq.above.budget_above}`,
    'releases.card_above': `${t.rq.settings}: ${t.rq.above.card_above}`,
    'releases.codes_above': `${t.rq.settings}: ${t.rq.above.codes_above}`,
    defaults: t.u.defaults,
    idempotency_source: t.u.twice,
    'public_keys.origins': t.u.origins,
    'public_keys.allow': t.u.allow,
  }

  const defaults: Option<Project['defaults']>[] = [
    { value: '2027-01', label: t.u.defaultsScrip, help: t.u.defaultsScripHelp },
    { value: 'voucherify', label: t.u.defaultsVoucherify, help: t.u.defaultsVoucherifyHelp },
  ]
  const emailIdentity: Option<Project['email_identity']>[] = [
    { value: 'address', label: t.u.emailAddress },
    { value: 'mailbox', label: t.u.emailMailbox },
  ]
  const idempotencySource: Option<Project['idempotency_source']>[] = [
    { value: 'order', label: t.u.twiceOrderAlways },
    { value: 'order.source_id', label: t.u.twiceOrder },
    { value: 'tracking_id', label: t.u.twiceTracking },
    { value: 'header', label: t.u.twiceHeader },
  ]
  const options = { defaults, email_identity: emailIdentity, idempotency_source: idempotencySource }

  /** Returns the label of a field, as errors or the audit log name it. */
  const labelOf = (field: string): string | undefined => {
    const name = field.replace(/\[\d+\]$|\.\d+$/, '')
    const byName: Record<string, string> = labels

    return byName[name] ?? byName[`not_goods.${name}`]
  }

  /** Returns a value as Settings shows it, or undefined if it has neither choices nor a unit. */
  const valueOf = (field: string, value: unknown): string | undefined => {
    if (field === 'session_ttl_max') return (Number(value) / 60).toLocaleString(locale)

    if (field === 'rollback_window_seconds') {
      const days = Number(value) / daySeconds

      return days > 0
        ? days.toLocaleString(locale, { style: 'unit', unit: 'day', unitDisplay: 'long' })
        : t.u.windowEver
    }

    const choices: Record<string, Option<unknown>[]> = options

    return choices[field]?.find((option) => option.value === value)?.label
  }

  return { options, labelOf, valueOf }
}
