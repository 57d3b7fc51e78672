// npm run record: writes into connectors/cases.json the requests that the library sends, and what bin/scrip answers.
// A step's expected result is checked, not recorded, except for the wording of its messages.

import { writeFileSync } from 'node:fs'
import { Server } from './server'
import { cases, casesFile, live, type Story } from './stories'

async function record(): Promise<void> {
  const server = await Server.open()
  const stories: Story[] = []
  try {
    for (const story of cases.stories) stories.push(await live(story, server))
  } finally {
    await server.close()
  }
  writeFileSync(casesFile, `${formatted({ ...cases, stories }, '', '')}\n`)
}

/** A line for each case, and for each request and answer, so that a diff shows what has changed. */
function formatted(value: unknown, name: string, indent: string): string {
  const inner = `${indent}  `
  const lines = (open: string, parts: string[], close: string) => `${open}\n${parts.map((part) => inner + part).join(',\n')}\n${indent}${close}`
  if (Array.isArray(value) && value.length > 0 && name !== 'case') {
    return lines('[', value.map((entry) => formatted(entry, ['stories', 'steps', 'exchanges'].includes(name) ? '' : 'case', inner)), ']')
  }
  if (name !== '' || typeof value !== 'object' || value === null) return JSON.stringify(value)
  return lines('{', Object.entries(value).map(([key, field]) => `${JSON.stringify(key)}: ${formatted(field, key, inner)}`), '}')
}

void record()
