import { useLookup } from '../../api/lookup'
import * as segments from '../../api/segments'
import { useFormat } from '../../format'
import { useText } from '../../text'
import { useCampaignName } from '../offers/campaign-picker'
import { useTargetName } from '../products/targets'
import { kindOf, linesOf, rawOf, type Line } from './conditions'

/** Returns weekdays with their API numbers, starting on Monday. */
export function useWeekdays(): [string, string][] {
  const { locale } = useText()
  const name = new Intl.DateTimeFormat(locale, { timeZone: 'UTC', weekday: 'long' })
  return [1, 2, 3, 4, 5, 6, 0].map((day) => [String(day), name.format(Date.UTC(2023, 0, 1 + day))]) // the first of January 2023 was a Sunday
}

/** Describes lines as a sentence. */
export function useLineSentence() {
  const { t } = useText()
  const f = useFormat()
  const targetName = useTargetName()
  const segmentName = useLookup(segments.name)
  const campaignName = useCampaignName()
  const days = new Map(useWeekdays())
  const shown = (l: Line) => (value: string) => {
    const kind = kindOf(l.subject)
    if (kind === 'goods') return targetName(value)
    if (kind === 'segments') return segmentName(value).data ?? value
    if (kind === 'campaigns') return campaignName(value)
    if (kind === 'days') return days.get(value) ?? value

    const minor = kind === 'money' ? f.amount(value) : undefined
    return minor === undefined ? value : f.money(minor)
  }
  return (lines: Line[]) => lines.map((l) => {
    const kind = kindOf(l.subject)
    const values = l.values.map(shown(l)).join(t.r.or)
    return [t.r.subjects[l.subject], kind !== 'yes' && kind !== 'goods' && t.r.operators[l.operator], kind !== 'yes' && (values || '…')].filter(Boolean).join(' ')
  }).join(t.r.and)
}

/** Describes stored rules, falling back to API terms. */
export function useRuleSentence() {
  const f = useFormat()
  const sentence = useLineSentence()
  return (rules: object) => {
    const lines = linesOf(rules, f.typed)
    return lines ? sentence(lines) : rawOf(rules).lines.map((l) => l.text).join('; ')
  }
}
