import { createI18n } from '../text/i18n'
import { de, en } from '../text/till'

export const { I18nProvider, useText } = createI18n({ en, de })
