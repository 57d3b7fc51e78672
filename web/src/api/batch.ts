// The server accepts 64 query parameters of 1,024 bytes each.
const keysMax = 25
const bytesMax = 900

const sizeOf = (keys: string[]) => new TextEncoder().encode(JSON.stringify(keys)).length

/** Combines the lookups of one turn of the event loop. Each caller receives its whole batch's items. */
export function batched<Item>(read: (keys: string[]) => Promise<Item[]>): (key: string) => Promise<Item[]> {
  type Batch = { keys: string[]; items: Promise<Item[]> }
  let open: Batch | undefined

  const start = (): Batch => {
    const keys: string[] = []
    const items = new Promise((resolve) => setTimeout(resolve)).then(() => {
      if (open?.keys === keys) open = undefined

      return read(keys)
    })

    return { keys, items }
  }

  return (key) => {
    if (!open || open.keys.length === keysMax || sizeOf([...open.keys, key]) > bytesMax) open = start()
    open.keys.push(key)

    return open.items
  }
}

/** A list filter for objects whose field has one of the values. */
export const oneOf = (field: string, values: string[]): string =>
  JSON.stringify({ [field]: { conditions: { $in: values } } })
