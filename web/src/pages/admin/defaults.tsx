import type { Project } from '../../api/client'
import { Note } from '../../parts'
import { useSettingLabels } from '../../setting-labels'
import { useText } from '../../text'
import { Choice } from '../offers/fields'

type Defaults = Project['defaults']

/** Selects a project's defaults. */
export function DefaultsField({ value, onChange }: { value: Defaults; onChange: (v: Defaults) => void }) {
  const { t } = useText()
  const { options } = useSettingLabels()

  return <Choice label={t.u.defaults} value={value} onChange={onChange} options={options.defaults} />
}

/** Warns of what a change to some defaults does to existing codes. */
export function DefaultsChange({ to }: { to: Defaults }) {
  const text = useText().t.u.defaultsSure

  return <Note tone="warn">{to === 'voucherify' ? text.voucherify : text.scrip}</Note>
}
