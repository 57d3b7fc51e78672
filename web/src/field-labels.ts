import type { LabelOf } from './error-labels'
import { useSettingLabels } from './setting-labels'
import { useText } from './text'

/** Returns the label of a field in Settings, or else in the audit log. */
export function useFieldLabel(): LabelOf {
  const { t } = useText()
  const settings = useSettingLabels()

  return (field) => {
    const last = field.replace(/^.*\./, '')

    // The meaning of a single word, such as quantity, depends on its object.
    return settings.labelOf(field) ?? (last.includes('_') ? t.auditFields[last] : undefined)
  }
}
