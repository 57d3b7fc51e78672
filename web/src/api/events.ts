import { queryOptions } from '@tanstack/react-query'
import { change, type Key } from './mutation'
import { api, unwrap } from './client'
import type { components } from './schema'

export type Event = components['schemas']['Event']

const keys = { since: (from: string | undefined, cursor: string): Key => ['events', from, cursor] }

export const since = (from: string | undefined, cursor: string) => queryOptions({
  queryKey: keys.since(from, cursor),
  queryFn: ({ signal }) => unwrap(api.GET('/v1/events', { signal, params: { query: { limit: 100, ...(cursor ? { cursor } : from && { 'created_at[after]': from }) } } })),
  placeholderData: (before, query) => (query?.queryKey[1] === from ? before : undefined), // keep the previous page only within the same day
})

/** Sends a sample event to a webhook or queue. */
export const sendTest = (receiver: string) => change((type: string) => unwrap(api.POST('/v1/events/test', { body: { type, receiver } })), 'webhooks')

const reconnectDelay = 2000 // milliseconds

/** Streams the project's events until aborted, resuming after the last event on reconnect. */
export async function follow(signal: AbortSignal, onEvent: (e: Event) => void, onLive: (live: boolean) => void): Promise<void> {
  let last = ''
  while (!signal.aborted) {
    try {
      const { data } = await api.GET('/v1/events/stream', { signal, parseAs: 'stream', params: { header: last ? { 'Last-Event-ID': last } : {} } })
      if (data) {
        onLive(true)
        for await (const block of blocksOf(data)) {
          const field = (name: string) => block.split('\n').find((line) => line.startsWith(`${name}: `))?.slice(name.length + 2)
          last = field('id') ?? last
          const sent = field('data')
          if (sent) onEvent(JSON.parse(sent) as Event)
        }
      }
    } catch {
      // Disconnected or aborted; the loop condition distinguishes them.
    }
    if (!signal.aborted) {
      onLive(false)
      await new Promise((done) => setTimeout(done, reconnectDelay))
    }
  }
}

/** The blocks of server-sent events: each ends with an empty line. */
async function* blocksOf(body: ReadableStream<Uint8Array>): AsyncGenerator<string> {
  const reader = body.pipeThrough(new TextDecoderStream() as ReadableWritablePair<string, Uint8Array>).getReader()
  let rest = ''
  for (;;) {
    const { done, value } = await reader.read()
    if (done) return
    const blocks = (rest + value).split('\n\n')
    rest = blocks.pop() ?? ''
    yield* blocks
  }
}
