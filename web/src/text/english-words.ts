import { en as consoleTexts } from './en'
import { en as customer } from './portal'
import { germanSentences } from './server-messages/german'
import { en as till } from './till'
import { wordsOf } from './translation'

/** The texts of each app. */
export const english = { customer, till, console: consoleTexts }

function numbered(sentence: string) {
  let n = 0
  return sentence.replaceAll('{}', () => `{${++n}}`)
}

/** Every translatable text. */
export const englishWords = { ...(wordsOf(english) as object), server: Object.fromEntries(Object.keys(germanSentences).map((sentence) => [sentence, numbered(sentence)])) }
