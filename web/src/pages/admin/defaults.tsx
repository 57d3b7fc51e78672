import type { Project } from '../../api/client'
import { Note } from '../../parts'
import { useText } from '../../text'
import { Choice } from '../offers/fields'

type Defaults = Project['defaults']

export const recommendedDefaults = '2027-01'

/** Selects a project's defaults. */
export function DefaultsField({ value, onChange }: { value: Defaults; onChange: (v: Defaults) => void }) {
  const { t } = useText()

  return (
    <Choice
      label={t.u.defaults}
      value={value}
      onChange={onChange}
      options={[
        { value: recommendedDefaults, label: t.u.defaultsRecommended, help: t.u.defaultsRecommendedHelp },
        { value: 'scrip', label: t.u.defaultsScrip, help: t.u.defaultsScripHelp },
        { value: 'voucherify', label: t.u.defaultsVoucherify, help: t.u.defaultsVoucherifyHelp },
      ]}
    />
  )
}

interface Behavior {
  defaults: Defaults
  repricing: string
  cancels: string
}

/** Lists what a change of defaults would change in this project. */
export function DefaultsChanges({ from, to }: { from: Behavior; to: Behavior }) {
  const { t } = useText()
  const text = t.u.defaultsChange
  const changes: string[] = []

  if (from.defaults === 'voucherify') changes.push(t.u.defaultsSure.scrip)
  if (to.defaults === 'voucherify') changes.push(t.u.defaultsSure.voucherify)
  if (from.defaults === recommendedDefaults) changes.push(text.leave)

  if (to.defaults === recommendedDefaults) {
    if (from.repricing !== 'as_sold' && to.repricing === 'as_sold') changes.push(text.repricing)
    if (from.cancels !== 'back' && to.cancels === 'back') changes.push(text.cancels)
    changes.push(text.paid, text.total)
  }

  return (
    <Note tone="warn">
      <ul>
        {changes.map((change) => (
          <li key={change}>{change}</li>
        ))}
      </ul>
    </Note>
  )
}
