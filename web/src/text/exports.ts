import { useText } from '.'
import { de } from './de'
import { en } from './en'
import * as labels from './export-labels'
import { baseOf, byTag } from './i18n'
import { translated, type Words } from './translation'

/** Returns the texts for CSV exports. A custom language file takes precedence over the released labels. */
export function exportText(language: string, custom?: Words): typeof en {
  const builtIn = baseOf(language) === 'de' ? translated(de, labels.de, language) : translated(en, labels.en, language)
  return translated(builtIn, custom, language)
}

/** Returns a function that builds the export texts in the viewer's language. */
export function useExportText(): () => typeof en {
  const { language } = useText()
  return () => exportText(language, byTag(language)?.words)
}
