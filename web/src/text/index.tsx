import { de } from './de'
import { en } from './en'
import { createI18n } from './i18n'

export const { I18nProvider, useText } = createI18n({ en, de })
