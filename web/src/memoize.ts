const entriesMax = 256

/**
 * Caches a pure function by the JSON of its arguments. Callers share the results and must not modify them.
 * It suits Intl formatters, which take far longer to create than to use.
 */
export function memoize<Args extends unknown[], Result>(create: (...args: Args) => Result): (...args: Args) => Result {
  const results = new Map<string, Result>()

  return (...args) => {
    const key = JSON.stringify(args)

    if (!results.has(key)) {
      if (results.size >= entriesMax) results.clear()
      results.set(key, create(...args))
    }

    return results.get(key) as Result
  }
}
