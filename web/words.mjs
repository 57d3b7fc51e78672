// Writes the English words of the pages as a file of a language has them: `scrip language english` prints them.
import { writeFileSync } from 'node:fs'
import { runnerImport } from 'vite'

const { module } = await runnerImport('./src/text/english-words.ts')
writeFileSync('dist/words.json', `${JSON.stringify(module.englishWords, null, 1)}\n`)
